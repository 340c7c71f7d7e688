package wavetank.sim.backup;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.wire.HeaderBlock;

/**
 * Codec for a message block, {@code msgs/N.blk} (NATS {@code writeMsgRecord}).
 *
 * <p>A record consists of its length (4 bytes; the top bit flags headers), sequence (8; the top two bits encode the
 * {@link Kind}), timestamp (8; Unix ns), subject length (2), subject, header length (4; only with headers), headers,
 * body and checksum (8). All numbers are little-endian.
 */
final class BlockFile {
    /** The type of a record. */
    enum Kind {
        MESSAGE(0),
        /** A message that was deleted and overwritten, or a placeholder for a skipped sequence. */
        ERASED(1L << 63),
        /** A marker that deletes the earlier record with the same sequence. */
        TOMBSTONE(1L << 62);

        private final long bit;

        Kind(long bit) {
            this.bit = bit;
        }

        private static Kind fromSequenceField(long sequence) {
            if ((sequence & TOMBSTONE.bit) != 0) {
                return TOMBSTONE;
            }
            return (sequence & ERASED.bit) != 0 || sequence == 0 ? ERASED : MESSAGE;
        }
    }

    record Entry(Kind kind, long seq, long timeNanos, String subject, Headers headers, Payload body) {
        static Entry erased(long seq, long timeNanos) {
            return new Entry(Kind.ERASED, seq, timeNanos, "", Headers.NONE, Payload.EMPTY);
        }
    }

    private static final int RECORD_HEADER_SIZE = 22;
    private static final int HEADERS_LENGTH_SIZE = 4;
    private static final int HAS_HEADERS_FLAG = 1 << 31;

    /**
     * Offsets within a record. The checksum covers only the header bytes between these two offsets, which hold the
     * sequence and the timestamp.
     */
    private static final int SEQUENCE_OFFSET = 4;

    private static final int SUBJECT_LENGTH_OFFSET = 20;

    private final HighwayHash hash;

    /** Creates a codec for block number {@code index} of the named stream. Both are part of the checksum key. */
    BlockFile(String stream, int index) {
        this.hash = new HighwayHash(stream + "-" + index);
    }

    byte[] write(List<Entry> entries) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        entries.forEach(entry -> write(entry, file));
        return file.toByteArray();
    }

    private void write(Entry entry, ByteArrayOutputStream file) {
        byte[] subject = entry.subject().getBytes(StandardCharsets.UTF_8);
        byte[] headers = HeaderBlock.write(entry.headers());
        byte[] body = entry.body().toBytes();
        boolean hasHeaders = headers.length > 0;
        int length = RECORD_HEADER_SIZE
                + subject.length
                + (hasHeaders ? HEADERS_LENGTH_SIZE + headers.length : 0)
                + body.length
                + HighwayHash.BYTES;
        ByteBuffer record = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        record.putInt(hasHeaders ? length | HAS_HEADERS_FLAG : length)
                .putLong(entry.seq() | entry.kind().bit)
                .putLong(entry.timeNanos())
                .putShort((short) subject.length)
                .put(subject);
        if (hasHeaders) {
            record.putInt(headers.length).put(headers);
        }
        byte[] seqAndTime = Arrays.copyOfRange(record.array(), SEQUENCE_OFFSET, SUBJECT_LENGTH_OFFSET);
        record.put(body).put(hash.checksum(seqAndTime, subject, headers, body));
        file.writeBytes(record.array());
    }

    /** Returns the records before the first corrupt one. A real server also loses the rest of the block. */
    List<Entry> read(byte[] file) {
        List<Entry> entries = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        while (in.remaining() >= RECORD_HEADER_SIZE) {
            int start = in.position();
            int length = in.getInt(start) & ~HAS_HEADERS_FLAG;
            if (length < RECORD_HEADER_SIZE + HighwayHash.BYTES || length > in.remaining()) {
                break;
            }
            byte[] record = new byte[length];
            in.get(record);
            if (!isValid(record)) {
                break;
            }
            entries.add(parseEntry(record));
        }
        return entries;
    }

    private boolean isValid(byte[] record) {
        int subjectEnd = RECORD_HEADER_SIZE + subjectLength(record);
        int dataStart = subjectEnd + (hasHeaders(record) ? HEADERS_LENGTH_SIZE : 0);
        int checksumStart = record.length - HighwayHash.BYTES;
        if (dataStart > checksumStart || dataStart + headersLength(record) > checksumStart) {
            return false;
        }
        byte[] expected = hash.checksum(
                Arrays.copyOfRange(record, SEQUENCE_OFFSET, SUBJECT_LENGTH_OFFSET),
                Arrays.copyOfRange(record, RECORD_HEADER_SIZE, subjectEnd),
                Arrays.copyOfRange(record, dataStart, checksumStart));
        return Arrays.equals(expected, 0, HighwayHash.BYTES, record, checksumStart, record.length);
    }

    private static Entry parseEntry(byte[] record) {
        ByteBuffer in = ByteBuffer.wrap(record).order(ByteOrder.LITTLE_ENDIAN);
        long sequence = in.getLong(SEQUENCE_OFFSET);
        int subjectEnd = RECORD_HEADER_SIZE + subjectLength(record);
        int headersStart = subjectEnd + (hasHeaders(record) ? HEADERS_LENGTH_SIZE : 0);
        int bodyStart = headersStart + headersLength(record);
        return new Entry(
                Kind.fromSequenceField(sequence),
                sequence & ~(Kind.ERASED.bit | Kind.TOMBSTONE.bit),
                in.getLong(SEQUENCE_OFFSET + Long.BYTES),
                new String(record, RECORD_HEADER_SIZE, subjectEnd - RECORD_HEADER_SIZE, StandardCharsets.UTF_8),
                HeaderBlock.parse(Arrays.copyOfRange(record, headersStart, bodyStart)),
                Payload.of(Arrays.copyOfRange(record, bodyStart, record.length - HighwayHash.BYTES)));
    }

    private static int subjectLength(byte[] record) {
        return ByteBuffer.wrap(record).order(ByteOrder.LITTLE_ENDIAN).getShort(SUBJECT_LENGTH_OFFSET) & 0xffff;
    }

    private static boolean hasHeaders(byte[] record) {
        return record[3] < 0;
    }

    private static int headersLength(byte[] record) {
        ByteBuffer in = ByteBuffer.wrap(record).order(ByteOrder.LITTLE_ENDIAN);
        return hasHeaders(record) ? Math.max(0, in.getInt(RECORD_HEADER_SIZE + subjectLength(record))) : 0;
    }
}

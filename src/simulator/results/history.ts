import { GossipError } from '../../base/errors/index.ts';

/** Collects the values of a run, round by round, as the text of `<simulation>_node_value_history.json`. */
export interface HistoryWriter {
  /**
   * Adds the values of a round, one per node, in the order of the writer's node ids. The first call adds the start
   * values.
   */
  add(values: ArrayLike<number>): void;
  /**
   * Returns the text so far as UTF-8 chunks for `Storage.put`, because a single string could exceed the maximum string
   * length.
   */
  pieces(): Uint8Array[];
}

/** Approximate size of a chunk, in bytes. The buffer starts smaller and grows, because most histories are small. */
const CHUNK_BYTES = 2 ** 18;
const FIRST_BUFFER = 2 ** 12;
/**
 * The free space to reserve in the buffer before each write, in bytes. It is enough for one node's line plus the text
 * that separates two rounds.
 */
const MARGIN = 256;
const [ZERO, COMMA] = new TextEncoder().encode('0,');
/**
 * The fixed text before and after each node id, packed into 32-bit words so that four bytes can be written at once. The
 * `_` only pads the last word, and is overwritten by the node's value.
 */
const [BREAK, OPEN, CLOSE] = ['\n   ', '   "', '": _'].map((text) =>
  new DataView(new TextEncoder().encode(text).buffer).getInt32(0),
);

/**
 * Creates a writer for the nodes with these ids, in turn order. The text is kept in memory and takes about 17 bytes per
 * node per round. The text is written directly as bytes, because creating a string for each value takes twice as long.
 */
export function historyWriter(numbers: ArrayLike<number>): HistoryWriter {
  const finished: Uint8Array[] = [];
  let bytes = new Uint8Array(FIRST_BUFFER);
  let words = new DataView(bytes.buffer);
  let end = writeText(bytes, 0, '[');
  let round = 0;

  function makeRoom(): void {
    if (end + MARGIN <= bytes.length) return;
    if (bytes.length < CHUNK_BYTES) {
      const written = bytes;
      bytes = new Uint8Array(4 * written.length);
      bytes.set(written);
      words = new DataView(bytes.buffer);
    } else {
      finished.push(bytes.slice(0, end));
      end = 0;
    }
  }

  return {
    add(values: ArrayLike<number>): void {
      makeRoom();
      const head = `${round === 0 ? '' : ','}\n  {\n    "round_num": ${round},\n    "nodes": {`;
      end = writeText(bytes, end, head);
      for (let node = 0; node < numbers.length; node++) {
        const value = values[node];
        if (!Number.isFinite(value)) {
          throw new GossipError(
            'failed',
            `node ${numbers[node]} holds ${value} after round ${round}: use smaller start values, so that the computation does not overflow`,
          );
        }
        makeRoom();
        if (node > 0) bytes[end++] = COMMA;
        words.setInt32(end, BREAK);
        words.setInt32(end + 4, OPEN);
        end = writeNumber(bytes, end + 8, numbers[node]);
        words.setInt32(end, CLOSE);
        end = writeNumber(bytes, end + 3, value);
      }
      end = writeText(bytes, end, numbers.length === 0 ? '}\n  }' : '\n    }\n  }');
      round++;
    },
    pieces: () => [...finished, bytes.slice(0, writeText(bytes, end, round === 0 ? ']' : '\n]'))],
  };
}

/** Writes an ASCII string, and returns the position after it. */
function writeText(bytes: Uint8Array, at: number, text: string): number {
  for (let i = 0; i < text.length; i++) bytes[at + i] = text.charCodeAt(i);
  return at + text.length;
}

/** Writes a number in decimal, and returns the position after it. */
function writeNumber(bytes: Uint8Array, at: number, value: number): number {
  let rest = value | 0;
  if (rest !== value || rest < 0) return writeText(bytes, at, `${value}`);
  let end = at + 1;
  for (let power = 10; power <= rest; power *= 10) end++;
  for (let place = end - 1; place >= at; place--) {
    bytes[place] = ZERO + (rest % 10);
    rest = (rest / 10) | 0;
  }
  return end;
}

import { GossipError } from '../../base/errors/index.ts';

/** Collects the values of a run, round by round, as the text of `<simulation>_node_value_history.json`. */
export interface HistoryWriter {
  /** Adds the values of a round, one per node in the order of the numbers. The first call adds the start values. */
  add(values: ArrayLike<number>): void;
  /**
   * Returns the text so far as pieces of UTF-8 for Storage.put, since a single string could exceed the maximum length.
   */
  pieces(): Uint8Array[];
}

/** Approximate number of bytes of a piece. The buffer for it begins small, since most runs are. */
const PIECE = 2 ** 18;
const FIRST_BUFFER = 2 ** 12;
/** More bytes than the line of a node and the text between two rounds have together. */
const MARGIN = 256;
const [ZERO, COMMA] = new TextEncoder().encode('0,');
/** The texts around the number of a node, four bytes at a time. The value overwrites the last byte. */
const [BREAK, OPEN, CLOSE] = ['\n   ', '   "', '": _'].map((text) =>
  new DataView(new TextEncoder().encode(text).buffer).getInt32(0),
);

/**
 * Creates a writer for nodes with these numbers, in the order of their turns. The text is kept in memory, with about 17
 * bytes per node and round. It is written as bytes, since a string for each value takes twice as long.
 */
export function historyWriter(numbers: ArrayLike<number>): HistoryWriter {
  const finished: Uint8Array[] = [];
  let bytes = new Uint8Array(FIRST_BUFFER);
  let words = new DataView(bytes.buffer);
  let end = writeText(bytes, 0, '[');
  let round = 0;

  function makeRoom(): void {
    if (end + MARGIN <= bytes.length) return;
    if (bytes.length < PIECE) {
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
            `node ${numbers[node]} holds ${value} after round ${round}: start values must be small enough to stay finite`,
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

/** Writes a text in ASCII, and returns the position after it. */
function writeText(bytes: Uint8Array, at: number, text: string): number {
  for (let i = 0; i < text.length; i++) bytes[at + i] = text.charCodeAt(i);
  return at + text.length;
}

/** Writes the text of a number, and returns the position after it. */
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

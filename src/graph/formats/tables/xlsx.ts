import { SaxesParser } from 'saxes';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import { decodeText } from '../../../base/text/index.ts';
import { checkMemory, joinBytes } from '../read-text.ts';

/** The size limit for the file, for the unpacked XML in it, and for the resulting CSV. */
const MAX_BYTES = 64 << 20;
/**
 * Limits the cell count, because read-excel-file allocates every cell from A1 to the last used row and column,
 * including empty cells.
 */
const MAX_CELLS = 1 << 23;
const MAX_ROWS = 1 << 20;
/** The archive is inflated in small pieces, because Deflate can expand data by a factor of up to 1,032. */
const PIECE_BYTES = 1 << 14;
/** The rows that read-excel-file gets at once. Its time is quadratic in their number, until its stack overflows. */
const BATCH_ROWS = 1 << 17;
/** The heap that each cell of a batch needs, and each byte of XML that is held as text, in bytes. */
const CELL_BYTES = 40;
const XML_BYTES = 1.5;
/** Matches the row number in the tag of a row or a cell. */
const ROW_NUMBER = /(<(?:[\w.-]+:)?(?:row|c)\b[^>]*?\sr\s*=\s*["'][A-Z]*)(\d+)/g;

/**
 * Returns the first sheet of an Excel workbook as UTF-8 CSV, with one line per row. Strings and dates are quoted,
 * numbers are not, and errors such as #N/A become empty cells.
 *
 * @throws GossipError `input` if the file is a zip archive but not a workbook, is damaged, or is too large
 */
export async function sheetAsCsv(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
): Promise<Uint8Array> {
  let length = 0;
  const formatCell = (cell: unknown): string => {
    if (cell === null || typeof cell === 'number') return String(cell ?? '');
    const text = String(cell instanceof Date ? cell.toJSON() : cell);
    // Limit the total length, because any number of cells can refer to the same long shared string.
    length += text.length;
    if (length > MAX_BYTES) throw sizeError(file);
    return `"${text.replace(/[\r\n]+/g, ' ').replaceAll('"', '""')}"`;
  };
  const batches: { lines: string[]; width: number }[] = [];
  for await (const rows of readBatches(file, chunks)) {
    const lines = rows.map((row) =>
      row.every((cell) => cell === null) ? '' : row.map(formatCell).join(),
    );
    batches.push({ lines, width: rows[0]?.length ?? 0 });
  }
  const maxWidth = Math.max(...batches.map(({ width }) => width));
  const last = batches.findLastIndex(({ width }) => width > 0);
  const texts = batches.slice(0, last + 1).map(({ lines, width }, batch) => {
    const padding = ','.repeat(maxWidth - width);
    const emptyRows = batch < last ? Math.max(0, BATCH_ROWS - lines.length) : 0;
    const text = lines.map((line) => `${line && line + padding}\n`).join('');
    return new TextEncoder().encode(text + '\n'.repeat(emptyRows));
  });
  return joinBytes(texts);
}

/** Yields the cells of the first sheet, for `BATCH_ROWS` rows at a time. Empty rows at the end of a batch are left out. */
async function* readBatches(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<unknown[][]> {
  try {
    const [{ zipSync }, { readSheet }] = await Promise.all([
      import('fflate'),
      import('read-excel-file/universal'),
    ]);
    const parts = await unpack(file, chunks);
    if (!parts.has('xl/workbook.xml')) {
      throw inputError(
        'this is a zip archive, but not an .xlsx workbook: unpack it first, or save a spreadsheet as .xlsx or CSV',
        { place: file },
      );
    }
    const xmlBytes = XML_BYTES * parts.values().reduce((sum, { length }) => sum + length, 0);
    checkMemory(file, xmlBytes);
    const split = Array.from(parts, ([path, bytes]) => ({ path, ...splitPart(file, bytes) }));
    checkMemory(file, xmlBytes + CELL_BYTES * Math.max(...split.map(({ cells }) => cells)));
    const count = Math.max(...split.map(({ batches }) => batches.length));
    for (let batch = 0; batch < count; batch++) {
      // read-excel-file enforces no size limits, so give it a new archive that contains only the XML files checked above.
      const files = split.map(({ path, batches, rest }) => [path, batches[batch] ?? rest]);
      yield readSheet(zipSync(Object.fromEntries(files), { level: 0 }).buffer as ArrayBuffer);
    }
  } catch (cause) {
    if (cause instanceof GossipError) throw cause;
    throw inputError(
      `the workbook or archive is too large, damaged or incomplete (${String((cause as Error).message).slice(0, 100)}); save the sheet as CSV`,
      { place: file, cause },
    );
  }
}

/**
 * Returns the XML files of a workbook by path. Counts the bytes actually unpacked, because the sizes declared in an
 * archive may be false.
 */
async function unpack(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
): Promise<Map<string, Uint8Array>> {
  const { Unzip, UnzipInflate } = await import('fflate');
  const parts = new Map<string, Uint8Array>();
  let packed = 0;
  let unpacked = 0;
  const unzip = new Unzip((entry) => {
    if (!/^xl\/.*\.(xml|rels)$/.test(entry.name)) return;
    const pieces: Uint8Array[] = [];
    entry.ondata = (error, piece, isLast) => {
      if (error !== null) throw error;
      unpacked += piece.length;
      if (unpacked > MAX_BYTES) throw sizeError(file);
      pieces.push(piece);
      if (isLast) parts.set(entry.name, joinBytes(pieces));
    };
    entry.start();
  });
  unzip.register(UnzipInflate);
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += PIECE_BYTES) {
      unzip.push(chunk.subarray(at, at + PIECE_BYTES));
      // Stop reading a large archive in which no workbook has been found.
      if (packed + at > MAX_BYTES && unpacked === 0) return parts;
      if (packed + at > MAX_BYTES) throw sizeError(file);
    }
    packed += chunk.length;
  }
  unzip.push(new Uint8Array(0), true);
  return parts;
}

/** An XML file of a workbook, as read-excel-file gets it. */
interface Part {
  /** The file for each batch. That of a sheet has only the rows of the batch, numbered from 1. */
  readonly batches: readonly Uint8Array[];
  /** The file for any further batches. */
  readonly rest: Uint8Array;
  /** The number of cells in a batch, with the empty ones. */
  readonly cells: number;
}

const EMPTY_SHEET = new TextEncoder().encode('<worksheet><sheetData/></worksheet>');

function splitPart(file: string, bytes: Uint8Array): Part {
  const xml = decodeText(file, bytes);
  const { rows, columns, cuts } = measureSheet(file, xml);
  const cells = Math.min(rows, BATCH_ROWS) * columns;
  if (rows <= BATCH_ROWS) return { batches: [bytes], rest: rows > 0 ? EMPTY_SHEET : bytes, cells };
  const batches = Array.from({ length: Math.ceil(rows / BATCH_ROWS) }, (_, batch) => {
    const body = xml
      .slice(cuts[batch] ?? cuts.at(-1), cuts[batch + 1] ?? cuts.at(-1))
      .replace(ROW_NUMBER, (_, tag, row) => `${tag}${row - batch * BATCH_ROWS}`);
    return new TextEncoder().encode(xml.slice(0, cuts[0]) + body + xml.slice(cuts.at(-1)));
  });
  return { batches, rest: EMPTY_SHEET, cells };
}

/**
 * Returns the size of the rectangle from A1 to the last value, and the offsets in the XML at which each batch starts and
 * the last one ends. Cells that have a style but no value do not count.
 *
 * @throws GossipError `input` if the rectangle has too many rows or cells
 */
function measureSheet(file: string, xml: string) {
  const cuts: number[] = [];
  let rows = 0;
  let columns = 0;
  if (!xml.includes('sheetData')) return { rows, columns, cuts };
  const parser = new SaxesParser();
  const cutBeforeTag = () => cuts.push(xml.lastIndexOf('<', parser.position - 1));
  let row = 0;
  let column = 0;
  parser.on('opentag', ({ name, attributes }) => {
    const local = name.slice(name.lastIndexOf(':') + 1);
    if (local === 'row' || local === 'c') {
      const address = /^([A-Z]{0,3})(\d*)$/.exec(attributes.r ?? '');
      if (address === null || Object.keys(attributes).some((key) => key.endsWith(':r')))
        throw new Error('a cell has an invalid address');
      row = Math.max(local === 'row' ? row + 1 : row, Number(address[2]));
      if (local === 'c')
        column = [...address[1]].reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0);
      if (address[0] === '') rows = row;
    } else if (local === 'v' || local === 'is') {
      rows = row;
      columns = Math.max(columns, column);
    }
    if (row > MAX_ROWS || rows * columns > MAX_CELLS) {
      throw inputError(
        `a sheet extends to row ${row} and column ${columns}, but may span at most ${MAX_ROWS} rows and ${MAX_CELLS} cells: save the first sheet as CSV`,
        { place: file },
      );
    }
    if (local === 'row') while (row > cuts.length * BATCH_ROWS) cutBeforeTag();
  });
  parser.on('closetag', ({ name }) => name.endsWith('sheetData') && cutBeforeTag());
  parser.write(xml).close();
  return { rows, columns, cuts };
}

function sizeError(file: string): GossipError {
  return inputError(
    `the uncompressed size of a workbook must be at most ${MAX_BYTES >> 20} MiB: save its first sheet as CSV`,
    { place: file },
  );
}

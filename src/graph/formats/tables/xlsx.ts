import { SaxesParser } from 'saxes';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import { joinBytes } from '../read-text.ts';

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
  let rows: unknown[][];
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
    for (const bytes of parts.values()) checkExtent(file, new TextDecoder().decode(bytes));
    // read-excel-file enforces no size limits, so give it a new archive that contains only the XML files checked above.
    rows = await readSheet(zipSync(Object.fromEntries(parts), { level: 0 }).buffer as ArrayBuffer);
  } catch (cause) {
    if (cause instanceof GossipError) throw cause;
    // read-excel-file recurses every few milliseconds, so a large sheet can overflow the stack on a busy machine.
    throw inputError(
      `the workbook or archive is too large, damaged or incomplete (${String((cause as Error).message).slice(0, 100)}); save the sheet as CSV`,
      { place: file, cause },
    );
  }
  let length = 0;
  const formatCell = (cell: unknown): string => {
    if (cell === null || typeof cell === 'number') return String(cell ?? '');
    const text = String(cell instanceof Date ? cell.toJSON() : cell);
    // Limit the total length, because any number of cells can refer to the same long shared string.
    length += text.length;
    if (length > MAX_BYTES) throw sizeError(file);
    return `"${text.replace(/[\r\n]+/g, ' ').replaceAll('"', '""')}"`;
  };
  const lines = rows.map((row) =>
    row.every((cell) => cell === null) ? '\n' : `${row.map(formatCell).join()}\n`,
  );
  return new TextEncoder().encode(lines.join(''));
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

/**
 * Rejects a sheet if the rectangle from A1 to its last value has too many rows or cells. Cells that have a style but no
 * value do not count.
 */
function checkExtent(file: string, xml: string): void {
  if (!xml.includes('sheetData')) return;
  const parser = new SaxesParser();
  let [row, column, rows, columns] = [0, 0, 0, 0];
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
    if (row <= MAX_ROWS && rows * columns <= MAX_CELLS) return;
    throw inputError(
      `a sheet extends to row ${row} and column ${columns}, but may span at most ${MAX_ROWS} rows and ${MAX_CELLS} cells: save the first sheet as CSV`,
      { place: file },
    );
  });
  parser.write(xml).close();
}

function sizeError(file: string): GossipError {
  return inputError(
    `the uncompressed size of a workbook must be at most ${MAX_BYTES >> 20} MiB: save its first sheet as CSV`,
    { place: file },
  );
}

import { inputError } from '../../../../base/errors/index.ts';

/**
 * Parses community sizes such as "100,200,300".
 *
 * @throws GossipError if one is not an integer of at least 1
 */
export function parseSizes(text: string): number[] {
  return text.split(',').map((cell, i) => {
    const size = numberIn(cell);
    if (Number.isInteger(size) && size >= 1 && size < 2 ** 32 - 1) return size;
    throw inputError(
      `sizes: size ${i + 1} is ${JSON.stringify(cell.trim())}; use positive integers separated by commas, such as 100,200,300`,
      { field: 'sizes' },
    );
  });
}

/**
 * Parses a symmetric matrix such as "0.1,0.01;0.01,0.2", with rows separated by semicolons.
 *
 * @throws GossipError if the number of rows or columns is not the number of communities, if a value is not a
 * probability, or if the matrix is not symmetric
 */
export function parseProbabilities(text: string, count: number): number[][] {
  const wrong = (problem: string) =>
    inputError(`probabilities: ${problem}`, { field: 'probabilities' });
  const rows = text.split(';').map((line) => line.split(','));
  if (rows.length !== count)
    throw wrong(`${count} sizes need ${count} rows separated by ";", not ${rows.length}`);
  const matrix = rows.map((cells, i) => {
    if (cells.length !== count)
      throw wrong(`row ${i + 1} has ${cells.length} values; ${count} sizes need ${count}`);
    return cells.map((cell, j) => {
      const value = numberIn(cell);
      if (value >= 0 && value <= 1) return value;
      const given = JSON.stringify(cell.trim());
      throw wrong(`row ${i + 1}, column ${j + 1} is ${given}; use a number from 0 to 1`);
    });
  });
  for (let i = 0; i < count; i++) {
    for (let j = 0; j < i; j++) {
      if (matrix[i][j] === matrix[j][i]) continue;
      const [below, above] = [matrix[i][j], matrix[j][i]];
      throw wrong(
        `row ${i + 1}, column ${j + 1} is ${below}, but row ${j + 1}, column ${i + 1} is ${above}; edges have no direction, so both must be equal`,
      );
    }
  }
  return matrix;
}

/** Parses a cell. Returns NaN for an empty one, which Number would read as 0. */
function numberIn(cell: string): number {
  return cell.trim() === '' ? Number.NaN : Number(cell);
}

/** Finds what users have added to an earlier table. CSV has no place for a mark that would cover all columns. */
import { readStart } from './marks.ts';

/** Returns a column of an old CSV file that neither the new one nor Gossip has. Other formats have none. */
export async function findAddedColumn(old: string, next: string): Promise<string | undefined> {
  const kept = new Set(readColumns(next));
  const lost = readColumns(old).filter((name) => !kept.has(name));
  if (lost.length === 0) return undefined;
  const known = await listKnownColumns();
  return lost.find((name) => !known.has(name.replace(/_(low|high)$/, '')));
}

function readColumns(file: string): string[] {
  const [header] = readStart(file).toString().split(/\r?\n/, 1);
  return /^\w+,/.test(header) ? header.split(',') : [];
}

/** The names of parameters and of custom outcomes are open, so they are not among them. */
async function listKnownColumns(): Promise<Set<string>> {
  const { NODE_MEASURES } = await import('../../../graph/measures/index.ts');
  const { SETTINGS } = await import('../../../simulator/model/settings.ts');
  const { OUTCOME } = await import('../../../simulator/record/outcomes.ts');
  const { RUN_COLUMNS } = await import('../../../simulator/results/index.ts');
  const settings = Object.entries(SETTINGS).map(([name, setting]) =>
    'column' in setting ? setting.column : name,
  );
  return new Set([...RUN_COLUMNS, ...settings, ...Object.keys({ ...OUTCOME, ...NODE_MEASURES })]);
}

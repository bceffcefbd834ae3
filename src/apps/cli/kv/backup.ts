/** `gossip kv export` and `gossip kv import`. */
import { copyError, type GossipError, inputError } from '../../../base/errors/index.ts';
import { countBytes, formatCount, quoted } from '../../../base/text/index.ts';
import type { Client, EntryInfo } from '../../../client/index.ts';
import type { Batch } from '../../../member/store/requests.ts';
import { writeOutputs } from '../output/write-outputs.ts';
import { toTextFile } from '../output/write-texts.ts';
import { notice, printAll } from '../terminal/print.ts';
import { type Backup, formatBackup, readBackup } from './backup-file.ts';

/** Of the JSON of one batch. nginx takes 1 MiB by default, and other calls wait for a batch. */
const MAX_BATCH_BYTES = 500_000;
const MAX_BATCH_CHANGES = 2000;
const OWNER_ONLY = 0o600;

/** It has no value if it is a delete. */
interface Change {
  readonly key: string;
  readonly value?: string;
}

const countEntries = (count: number) => formatCount(count, 'entry', 'entries');
const isLasting = ({ ttl, owner }: EntryInfo) => ttl === '' && owner === '';

export async function exportEntries(
  client: Client,
  { output = '-', prefix = '' }: { readonly output?: string; readonly prefix?: string },
): Promise<void> {
  const all = await client.listEntries(prefix);
  const entries = new Map(all.filter(isLasting).map(({ key, value }) => [key, value]));
  const texts = formatBackup({ prefix, entries });
  // It has no mark, because a backup cannot be made again, and so only --force replaces one.
  if (output === '-') await printAll(texts);
  else await writeOutputs([{ ...toTextFile(output, texts), mode: OWNER_ONLY }]);
  const skipped = all.length - entries.size;
  const rest =
    skipped > 0 ? `, and skipped ${skipped.toLocaleString('en')} with a TTL or an owner` : '';
  notice(`exported ${countEntries(entries.size)}${rest}`);
}

export async function importEntries(
  client: Client,
  file: string,
  flags: { readonly prefix?: string; readonly prune?: boolean },
): Promise<void> {
  const { prefix, entries } = narrow(await readBackup(file), flags.prefix);
  const current = await client.listEntries(prefix);
  const held = new Map(current.map(({ key, value }) => [key, value]));
  const puts = listPuts(entries, held);
  const deletes = flags.prune
    ? current.filter((entry) => isLasting(entry) && !entries.has(entry.key))
    : [];
  const changes: Change[] = [...deletes.map(({ key }) => ({ key })), ...puts];
  let written = 0;
  for (const part of splitChanges(changes)) {
    await client.write(toBatch(part)).catch((error: GossipError) => {
      const text = `the import has stopped after ${written} of ${formatCount(changes.length, 'change')}, and may be repeated: ${error.message}`;
      throw copyError(error, { text });
    });
    written += part.length;
  }
  const changed = puts.filter(({ key, value }) => held.get(key) !== value).length;
  const pruned = flags.prune ? `, and deleted ${deletes.length.toLocaleString('en')}` : '';
  notice(
    `put ${countEntries(puts.length)}, ${changed.toLocaleString('en')} of them new or different${pruned}`,
  );
}

/** A backup says nothing about keys outside its own prefix, so those are never pruned. */
function narrow(backup: Backup, prefix = ''): Backup {
  if (backup.prefix.startsWith(prefix)) return backup;
  if (!prefix.startsWith(backup.prefix))
    throw inputError(
      `--prefix ${quoted(prefix)} matches nothing, because the file has only the keys with ${quoted(backup.prefix)}: remove the flag`,
    );
  return {
    prefix,
    entries: new Map(backup.entries.entries().filter(([key]) => key.startsWith(prefix))),
  };
}

/**
 * Those that free room come first, so that a full store can be rolled back. Equal values are put too, because another
 * node may have a write that this one has not seen yet.
 */
function listPuts(entries: Backup['entries'], held: Backup['entries']): Change[] {
  const { shrinking = [], other = [] } = Object.groupBy(
    entries.entries().map(([key, value]) => ({ key, value })),
    ({ key, value }) => (countBytes(value) < countBytes(held.get(key)) ? 'shrinking' : 'other'),
  );
  return [...shrinking, ...other];
}

function* splitChanges(changes: readonly Change[]): Generator<Change[]> {
  let part: Change[] = [];
  let bytes = 0;
  for (const change of changes) {
    part.push(change);
    bytes += countBytes(JSON.stringify(change));
    if (bytes < MAX_BATCH_BYTES && part.length < MAX_BATCH_CHANGES) continue;
    yield part;
    part = [];
    bytes = 0;
  }
  if (part.length > 0) yield part;
}

function toBatch(changes: readonly Change[]): Batch {
  return {
    deletes: changes.filter(({ value }) => value === undefined),
    puts: changes.filter((change): change is Required<Change> => change.value !== undefined),
  };
}

import type { FileContext } from '../../graph/formats/tables/table-file.ts';
import { readNodeTables } from '../../graph/node-data/read-node-table.ts';
import { readLatencyTables } from '../networks/latency/read-table.ts';
import type { PlanInput } from '../plan/plan-resources.ts';
import type { Request } from './parse-request.ts';

/**
 * Reads the files that a request names in `latency` and `nodeTable`.
 *
 * @throws GossipError `input` if a file is missing, invalid or ambiguous
 */
export async function readTables(
  { lists, fields }: Request,
  files: FileContext,
): Promise<Pick<PlanInput, 'tables' | 'nodeTables'>> {
  return {
    tables: await readLatencyTables(lists.latency, fields, files),
    nodeTables: await readNodeTables(lists.nodeTable, files),
  };
}

/** Returns the values of a request that may be the paths of tables. */
export function listTableFiles({ lists }: Request): string[] {
  return [lists.latency, lists.nodeTable].flat().filter((value) => typeof value === 'string');
}

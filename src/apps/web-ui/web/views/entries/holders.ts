import type { GetEntryResponse } from '../../../../../base/gen/gossip/v1/cluster_pb.ts';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { count } from '../../format.ts';
import { mapLabels } from '../nodes/names.ts';

/** Says which nodes have the write that is shown. It accounts for all members, also those that could not be asked. */
export function describeHolders(
  { same, behind, ahead }: Pick<GetEntryResponse, 'same' | 'behind' | 'ahead'>,
  report: WatchedNodes,
): { sentence: string; groups: { title: string; names: string[] }[] } {
  const labels = mapLabels(report);
  const asked = new Set([...same, ...behind, ...ahead]);
  const others = Object.entries({
    behind,
    'with a later write': ahead,
    'without an answer': [...labels.keys()].filter((name) => !asked.has(name)),
    'not watched': report.members.map(({ name }) => name).filter((name) => !labels.has(name)),
  }).filter(([, names]) => names.length > 0);
  const total = others.reduce((sum, [, names]) => sum + names.length, same.length);
  const counts = others.map(([state, names]) => `, ${count(names.length)} ${state}`).join('');
  return {
    sentence: `This write is on ${count(same.length)} of ${formatCount(total, 'node')}${counts}.`,
    groups: [['with this write', same] as const, ...others].map(([title, names]) => ({
      title,
      names: names.map((name) => labels.get(name) ?? name),
    })),
  };
}

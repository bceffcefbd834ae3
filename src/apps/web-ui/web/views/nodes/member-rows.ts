import type { Member } from '../../../../../base/gen/gossip/v1/members_pb.ts';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { indexDrawn } from './names.ts';

/** A member, with what the server knows of it beyond the list. */
export interface MemberRow {
  readonly member: Member;
  /** Its name in the graph. */
  readonly label: string;
  /** Its index in the graph; -1 if it is not drawn. */
  readonly node: number;
  /** What is wrong with it, apart from its status. */
  readonly marks: readonly string[];
  readonly isWell: boolean;
}

/** Lists the members, those that need attention first. */
export function listMemberRows(report: WatchedNodes): MemberRow[] {
  const { members, nodes, isDown, graph } = report;
  const indexes = indexDrawn(report);
  const rows = members.map((member) => {
    const node = indexes.get(member.name) ?? -1;
    const clock = isDown[node] ? undefined : nodes[node]?.clock;
    const marks = Object.entries({
      'no answer': isDown[node] && member.status === 'alive',
      'not ready': clock?.readinessProblem,
      'cannot save': clock?.saveProblem,
    }).flatMap(([mark, applies]) => (applies ? mark : []));
    const isWell = ['alive', 'left'].includes(member.status) && marks.length === 0;
    return { member, label: graph!.names[node] ?? member.name, node, marks, isWell };
  });
  return rows.sort((a, b) => Number(a.isWell) - Number(b.isWell));
}

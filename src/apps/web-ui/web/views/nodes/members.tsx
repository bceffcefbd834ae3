/** The table of a cluster's members. */
import './members.css';
import type { Member } from '../../../../../base/gen/gossip/v1/members_pb.ts';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { Name } from '../../name.tsx';
import { Heads, Scroll, VirtualRows } from '../../table.tsx';
import { listMemberRows, type MemberRow } from './member-rows.ts';

interface MembersProps {
  readonly report: WatchedNodes;
  readonly onSelect: (node: number) => void;
}

const TIME = new Intl.DateTimeFormat('en', { timeStyle: 'medium', hourCycle: 'h23' });
const DAY = new Intl.DateTimeFormat('en', { month: 'short', day: 'numeric' });

export function Members({ report, onSelect }: MembersProps) {
  const rows = listMemberRows(report);
  return (
    <details class="members" open>
      <summary>Members</summary>
      <Scroll label="Members" isTall>
        <table>
          <thead>
            <tr>
              <Heads names={['Name, address', 'Status, since', 'Zone, tags']} />
            </tr>
          </thead>
          <VirtualRows
            rows={rows}
            columns={3}
            row={(row) => <Row key={row.member.name} row={row} onSelect={onSelect} />}
          />
        </table>
      </Scroll>
      {!report.needsToken && <p class="quiet">Only a server with a token shows tags.</p>}
    </details>
  );
}

function Row({ row, onSelect }: { row: MemberRow } & Pick<MembersProps, 'onSelect'>) {
  const { member, label, node, marks, isWell } = row;
  const name = <Name text={label} />;
  return (
    <tr>
      <th scope="row">
        {node === -1 ? (
          name
        ) : (
          <button type="button" class="link" onClick={() => onSelect(node)}>
            {name}
          </button>
        )}
        <small>{member.address}</small>
      </th>
      <td>
        <span class={isWell ? undefined : 'wrong'}>{[member.status, ...marks].join(', ')}</span>
        <small>
          <Since member={member} />
        </small>
      </td>
      <td>
        <bdi>{member.zone}</bdi>
        {Object.entries(member.tags).map(([key, value]) => (
          <small key={key}>
            {key}=<bdi>{value}</bdi>
          </small>
        ))}
      </td>
    </tr>
  );
}

function Since({ member }: { member: Member }) {
  const since = new Date(member.sinceMs);
  const isToday = since.toDateString() === new Date().toDateString();
  return (
    <time dateTime={since.toISOString()}>
      {isToday ? '' : `${DAY.format(since)}, `}
      {TIME.format(since)}
    </time>
  );
}

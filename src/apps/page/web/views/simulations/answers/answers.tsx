import { AnswerLine } from '../../../answer/answer-line.tsx';
import { Ranking } from '../../../answer/ranking.tsx';
import { useClient } from '../../../calls/client.ts';
import { useAnswer } from '../../../calls/use-request.ts';
import { placeLink } from '../../../place.ts';
import { parseChoice } from '../contestants.ts';
import { Film } from './film.tsx';
import { conditionsOf, groupTitle, withOf } from './group-choice.ts';
import type { Group } from './groups.ts';

/** Number of answers on the overview. The comparison view offers all. */
const MOST = 3;

/** The latest answers: which strategy is fastest, and how a value spread with it. */
export function Answers({ groups }: { groups: readonly Group[] }) {
  const apart = conditionsOf(groups);
  const [first, ...others] = groups.slice(0, MOST);
  if (first === undefined) return null;
  return (
    <>
      <LatestAnswer key={keyOf(first)} group={first} conditions={apart.get(first)} isLarge />
      {others.length > 0 && (
        <div class="earlier">
          {others.map((group) => (
            <LatestAnswer key={keyOf(group)} group={group} conditions={apart.get(group)} />
          ))}
        </div>
      )}
    </>
  );
}

function LatestAnswer({
  group,
  conditions = '',
  isLarge = false,
}: {
  group: Group;
  /** What distinguishes it from other comparisons on the same graph. */
  conditions?: string;
  isLarge?: boolean;
}) {
  const { members } = group;
  const client = useClient();
  const list = withOf(members);
  const { value, error } = useAnswer(
    (signal) => client.compareSimulations({ contestants: list.map(parseChoice) }, { signal }),
    [client, keyOf(group)],
  );
  const graph = parseChoice(list[0]).graph;
  const title = `${group.differ === 'faults' ? 'Faults' : 'Strategies'} on ${graph}`;
  const all = value?.contestants ?? [];
  const filmed = group.differ === 'faults' ? all.at(-1) : all.find(({ place }) => place === 1);
  return (
    <section class={isLarge ? 'answered large' : 'answered'} aria-label={title} aria-busy={!value}>
      <div class="found">
        <p class="about quiet">{groupTitle(group, conditions)}</p>
        {error !== undefined && <p class="wrong">{error}</p>}
        {error === undefined && (
          <div class="told">
            {value === undefined ? (
              <p class="quiet">Comparing…</p>
            ) : (
              <AnswerLine text={value.answer[0]} />
            )}
          </div>
        )}
        {/* An empty chart of the same height keeps what is below in its place. */}
        <div class="ranked" style={{ minHeight: `${2.1 * members.length + 1.5}rem` }}>
          {value !== undefined && <Ranking contestants={all} label={title} />}
        </div>
        <p>
          <a href={placeLink('compare', { with: list })}>Compare run by run</a>
        </p>
      </div>
      {isLarge && <Film contestant={filmed} />}
    </section>
  );
}

function keyOf({ members }: Group): string {
  return members.map(({ folder, finished }) => `${folder} ${finished}`).join('\n');
}

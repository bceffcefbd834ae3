import { connectionNote } from '../../../../../../simulator/networks/connection.ts';
import { AnswerCard } from './card.tsx';
import { describeGroupConditions, groupTitle, mainGroups, type SimulationGroup } from './groups.ts';

/** The maximum number of comparisons that the overview summarizes. The comparison view offers all of them. */
const MAX_ANSWERS = 3;

/**
 * Summarizes the latest comparisons. It shows which strategy or setting performs best, and how a value spread through
 * the graph.
 */
export function Answers({ groups }: { groups: readonly SimulationGroup[] }) {
  const conditionsByGroup = describeGroupConditions(groups);
  return mainGroups(groups, MAX_ANSWERS).map((group, index) => {
    const about = [
      groupTitle(group, conditionsByGroup.get(group)),
      connectionNote((column) => group.members[0].fields[column]),
    ];
    return (
      <AnswerCard
        key={toGroupKey(group)}
        group={group}
        about={about.filter(Boolean).join(' · ')}
        isLarge={index === 0}
      />
    );
  });
}

/** The key changes when more runs finish, so that a new card requests the answer again. */
function toGroupKey({ members }: SimulationGroup): string {
  return members.map(({ folder, finished }) => `${folder} ${finished}`).join('\n');
}

/** The command with one more timed outcome. It needs its own process, because modules read the table when they load. */
import {
  TIMED_OUTCOMES,
  type TimedOutcomeDeclaration,
} from '../../../simulator/record/timed-outcomes.ts';

const tail: TimedOutcomeDeclaration = {
  ...TIMED_OUTCOMES.mean_ms,
  heading: 'tail',
  label: 'tail time',
  definition: 'time from the median delivery to the last',
  traits: [],
  priority: 2,
  isAdded: true,
  of: ({ spread: { times } }) => times && times.max - times.p50,
};
Object.assign(TIMED_OUTCOMES, { tail_ms: tail });

const { main } = await import('../main.ts');
process.exitCode = await main(process.argv.slice(2));

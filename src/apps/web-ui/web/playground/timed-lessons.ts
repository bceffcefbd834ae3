import { BROADCAST_CHARTS, CRASH_COMPARED } from '../views/ask/outcome-charts.ts';
import { parseQuestionInput } from '../views/ask/question-input.ts';
import { createLineup, type Lineup, QUESTIONS, type Question } from '../views/ask/questions.ts';
import type { Side } from '../views/ask/run-timed.ts';

/**
 * A lesson based on timed simulations. Each variant runs one of the predefined questions of the Questions view, with
 * particular settings.
 */
export interface TimedLesson {
  /** The name in the URL. */
  readonly name: string;
  readonly title: string;
  /** A short title for the navigation bar. */
  readonly short: string;
  /** The lesson's text. The tests next to this file verify the claims that it makes about the runs. */
  readonly paragraphs: readonly string[];
  /** The question above the variants that the reader can choose from. */
  readonly question: string;
  readonly variants: readonly { readonly label: string; readonly lineup: Lineup }[];
}

const { broadcast, crash } = QUESTIONS;

function createLessonLineup(
  question: Question,
  query: string,
  options: Partial<Side['options']> = {},
): Lineup {
  const lineup = createLineup(
    question,
    parseQuestionInput(question.settings, new URLSearchParams(query)),
  );
  const sides = lineup.sides.map((side) => ({ ...side, options: { ...side.options, ...options } }));
  return { ...lineup, sides };
}

/**
 * The broadcast simulations that the lesson compares. They use fewer peers than the default, so that individual links
 * are visible in the animation. They use a range of latencies, because with equal latencies all messages would move in
 * lockstep.
 */
const [FLOOD, GOSSIPSUB, PLUMTREE] = createLessonLineup(broadcast, 'nodes=50', {
  peers: 12,
  latency: '20ms..80ms',
}).sides;

/** The timed lessons, in the order in which they are presented. */
export const TIMED_LESSONS: readonly TimedLesson[] = [
  {
    name: 'loss',
    title: 'Lost messages',
    short: 'Loss',
    paragraphs: [
      'Real networks have no rounds: messages take time, and some never arrive. Here, each of 50 nodes calls a random other node five times a second, and a message takes 50 ms.',
      'No node notices a lost message, and no node sends it again. A later call simply passes the rumor on instead. So the rumor still reaches everyone, even if half of all messages are lost. It only takes longer.',
    ],
    question: 'How many messages are lost?',
    variants: [20, 35, 50].map((loss) => ({
      label: `${loss} %`,
      lineup: {
        ...createLessonLineup(broadcast, `protocol=push-pull&nodes=50&loss=0,${loss}`, {
          repetitions: 30,
        }),
        charts: BROADCAST_CHARTS.slice(0, 1),
      },
    })),
  },
  {
    name: 'broadcast',
    title: 'Flood, mesh or tree',
    short: 'Broadcast',
    paragraphs: [
      'With flooding, a node passes each new item on to all its peers. The item takes the shortest path, but most copies reach a node that already has the item.',
      'With gossipsub, a node passes an item on to only a few peers, called its mesh. With Plumtree, a node stops passing items over any link that brought a duplicate, until the remaining links form a tree. In both protocols, the other peers only get an announcement, and can then ask for the item. That saves bytes, but takes longer.',
    ],
    question: 'Which protocols?',
    variants: [
      { label: 'Flood and mesh', lineup: { sides: [FLOOD, GOSSIPSUB], charts: BROADCAST_CHARTS } },
      { label: 'Flood and tree', lineup: { sides: [FLOOD, PLUMTREE], charts: BROADCAST_CHARTS } },
      {
        label: 'Mesh and tree',
        lineup: { sides: [GOSSIPSUB, PLUMTREE], charts: BROADCAST_CHARTS },
      },
    ],
  },
  {
    name: 'crash',
    title: 'Noticing a crash',
    short: 'Crashes',
    paragraphs: [
      'A crashed node cannot report its own crash. With SWIM, each node probes another node every second. If the probed node does not answer, either directly or via other nodes, the probing node tells the cluster that it suspects a crash. The suspected node is marked as failed unless it refutes the suspicion before a timeout.',
      'How long should that timeout be? Here, "patient" nodes wait four times as long as "hasty" nodes. Hasty nodes notice a crash sooner. But a lost message looks just like a crash, so on a bad network, hasty nodes wrongly mark more running nodes as failed.',
    ],
    question: 'How many messages are lost?',
    variants: [0, 30].map((loss) => {
      const { sides } = createLessonLineup(
        crash,
        `nodes=30&latency=50&loss=${loss}&suspicionMult=4,1`,
      );
      return {
        label: loss === 0 ? 'None' : `${loss} %`,
        lineup: {
          sides: sides.map((side, at) => ({ ...side, label: ['patient', 'hasty'][at] })),
          charts: CRASH_COMPARED.slice(0, 2),
          change: 'hasty nodes instead of patient ones',
        },
      };
    }),
  },
];

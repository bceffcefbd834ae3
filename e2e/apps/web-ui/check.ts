// node e2e/apps/web-ui/check.ts [FLOW…]: tests the page of `gossip serve` in a headless Chromium like a user. It starts a
// simulation from an empty results folder, watches it, scrubs through it, compares, links and downloads it. It also
// tests invalid and hostile files, a server outage, the permission to start, and all protocols at the same time, on
// Node and on Deno. Leaves pictures in artifacts/page. Needs Chromium, curl, Deno and grpcurl (or Go, which installs
// it). The page is built if it is missing; `npm run page` builds it again.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { launchChromium } from '../../../testing/chromium.ts';
import { check, exitCode } from '../../../testing/report.ts';
import { bestAnswer, bestCanceled, bestCommands, bestStored } from './flows/best.ts';
import { busy } from './flows/busy.ts';
import { compare } from './flows/compare.ts';
import { allowNews, disturbCluster } from './flows/disturb.ts';
import { comparisonDownloads, runDownloads } from './flows/downloads.ts';
import {
  badFile,
  hostileFile,
  hostileGraph,
  keptGraph,
  keptReading,
  readFile,
} from './flows/dropped.ts';
import { editFlags, putEntry } from './flows/entries.ts';
import { epidemic } from './flows/epidemic.ts';
import { faults } from './flows/faults.ts';
import { firstAnswer } from './flows/first-answer.ts';
import { firstMinute } from './flows/first-minute.ts';
import { firstView } from './flows/first-view.ts';
import { form } from './flows/form.ts';
import { allAlgorithms, formLinks, formQuestions, protocolPairs } from './flows/form-questions.ts';
import { insecureOrigin, RESOLVER_FLAG } from './flows/insecure.ts';
import { leaving } from './flows/leaving.ts';
import { comparisonLinked, runLinked } from './flows/links.ts';
import { live } from './flows/live.ts';
import { members } from './flows/members.ts';
import { mistakes } from './flows/mistakes.ts';
import { motion } from './flows/motion.ts';
import { highestPicks, hostNodes, nodeServices } from './flows/node-services.ts';
import { overviewAnswer } from './flows/overview-answer.ts';
import { edgeWidths, lastPick, oneClick } from './flows/picks.ts';
import { protocols } from './flows/protocols.ts';
import { broadcastQuestion, crashQuestion, invalidQuestion } from './flows/questions.ts';
import { readingOnly, token } from './flows/reading-only.ts';
import { restart } from './flows/restart.ts';
import { retiredMember } from './flows/retired.ts';
import { rolloutAnswer } from './flows/rollout-answer.ts';
import { runningCluster } from './flows/running-cluster.ts';
import { node, scrub, scrubExchanges } from './flows/scrub.ts';
import { lessonsOnPhone, playgroundChoices, servedPlayground } from './flows/served-playground.ts';
import { serverNames } from './flows/server-names.ts';
import { smallScreens } from './flows/small-screens.ts';
import { stepFetchHandlers, stepKept, stepThousand } from './flows/stepping.ts';
import { broadcastTask, crashTask } from './flows/tasks.ts';
import {
  timedBeliefs,
  timedFaults,
  timedItems,
  timedLive,
  timedMembership,
  timedMiss,
} from './flows/time.ts';
import { trend } from './flows/trend.ts';
import { waiting } from './flows/waiting.ts';
import { words } from './flows/words.ts';
import { serve } from './served.ts';
import type { Stage } from './stage.ts';

/** The flows in order. Later ones use the simulations of earlier ones. */
const FLOWS: Readonly<Record<string, (stage: Stage) => Promise<readonly string[]>>> = {
  'first minute: karate club and a published graph are offered, and play at a click': firstMinute,
  'first answer: an edge list that is dropped leads to a ranking in three actions': firstAnswer,
  'best answer: the form finds the winner and the numbers of gossip best': bestAnswer,
  'best canceled: a search is in the overview, and stops there': bestCanceled,
  'best stored: the overview finds the searches of gossip best, also in an export': bestStored,
  'best commands: those of a search run with the file that its page offers': bestCommands,
  'form: wrong values are refused beside their fields; what it starts is what gossip run plays':
    form,
  'form mistakes: a message beside the field says what to do': mistakes,
  'small screens: every graph has 200 px, and no result is covered': smallScreens,
  'form questions: each shows what it needs, and the first fits on the screen': formQuestions,
  'form with all algorithms: it starts those of the command, and compares them': allAlgorithms,
  'form with pairs: a broadcast and a membership protocol are chosen separately': protocolPairs,
  'form links: what a link sets is in sight, and is what starts': formLinks,
  'form state: an opened file does not replace the graph of the URL': keptGraph,
  'form state: Back and a reload keep the seed and how to read the file': keptReading,
  'live: it moves, and cancel keeps what is finished': live,
  'scrub: by keyboard, slider and playback, each round says what is stored': scrub,
  'scrub: each exchange leads from what was before it to what is after it': scrubExchanges,
  'motion: messages move, unless the user prefers reduced motion': motion,
  'busy browser: rows in sight are drawn, however late it says which are': busy,
  'leaving: a view that was left does not come back': leaving,
  'node: found by its name, it says what it has been through': node,
  'server names: they are found without accents, and fit a laptop and a phone': serverNames,
  'faults: nodes that are down or cut off, and lost messages, are in sight': faults,
  'epidemic: from the form to its answer and its three states, also in an export': epidemic,
  'running cluster: from the form to its replay, also in an export, and canceled': runningCluster,
  'time: times and counts are those of the stored rows, and paths add up': timedItems,
  'time: beliefs about a crashed node are those of the stored row': timedBeliefs,
  'time: membership marks the false deaths of the stored row, also in an export': timedMembership,
  'time: a node that missed an item has a sequence diagram': timedMiss,
  'time: a schedule from the form has its bands, also in an export': timedFaults,
  'time: a live run appears as it happens, and then beside its prediction': timedLive,
  'node services: the Nodes view follows their values and weights, and says which has stopped':
    nodeServices,
  'highest picks: nodes and replays show whom a timetable calls, and no probability': highestPicks,
  'one click: from the URL of --keep, the value spreads exchange by exchange': oneClick,
  'last pick: a node says whom it picked, and with what chance': lastPick,
  'edge widths: they follow the table of the selected node': edgeWidths,
  'nodes on hosts: the Nodes view shows the rounds of a runner': hostNodes,
  'retired member: the graph goes on without an error': retiredMember,
  'stepping: the URL of --keep steps nine nodes, also without one that is killed': stepKept,
  'stepping: fetch handlers, for visitors with the token': stepFetchHandlers,
  'stepping: 1,000 nodes': stepThousand,
  'disturb: gossip cluster spreads news, also past a stopped node, which then catches up':
    disturbCluster,
  'disturb: gossip serve sends news with --allow-news, and not with --allow-step': allowNews,
  'entries: a write passes a stopped node, outlasts a reload, and the node catches up': putEntry,
  'entries: a flag among 5,000 is found, changed, deleted and brought back': editFlags,
  'members: one that fails stays until it returns, and one that leaves goes': members,
  'task: from a latency table to the cheapest broadcast, also in an export': broadcastTask,
  'task: from a latency table to the cheapest failure detector, also in an export': crashTask,
  'words: titles, rumors, the axis of a ranking and the form are for people': words,
  'compare: the numbers are those of gossip compare, and runs go in step': compare,
  'trend: one click shows what a study asks, as gossip compare does, also in an export': trend,
  'rollout answer: the headline and the table are on the first screen': rolloutAnswer,
  'overview answer: on three graphs it is that of Compare, also in an export': overviewAnswer,
  'link to a run, round, exchange and node: another browser shows the same': runLinked,
  'link to a comparison: another browser shows the same': comparisonLinked,
  'downloads of a run: SVG, PNG, and CSV with the numbers stored': runDownloads,
  'downloads of a comparison: SVG, PNG, and CSV with the numbers stored': comparisonDownloads,
  'bad file: file, line and field in words, and the page goes on': badFile,
  'hostile YAML: nothing of it becomes markup or a path': hostileFile,
  'hostile graph: it is played, and names of nodes are text': hostileGraph,
  'waiting: views say that they are loading, and long names fit': waiting,
  'restart: the page says that the server is away, and goes on by itself': restart,
  'first view: under 180 kB, from this server alone, under a strict policy': firstView,
  'served playground: it is linked both ways, and plays under the same policy': servedPlayground,
  'playground choices: Back and a reload keep them': playgroundChoices,
  'lessons on a phone: each opens with its text, and labels keep apart': lessonsOnPhone,
  'read file: controls say how to read a dropped file, and a line says what was read': readFile,
  'question of a crash: by keyboard and without permission, as its command prints': crashQuestion,
  'question of broadcasts: protocols and two meshes, as its commands print': broadcastQuestion,
  'question with an invalid value: it stays, and nothing runs': invalidQuestion,
  'insecure origin: the web UI, the playground and the library work over plain HTTP':
    insecureOrigin,
  'reading only: on other addresses the form says so, and nobody starts': readingOnly,
  'token: who shows it starts, nobody else': token,
  'protocols at once on Node: gRPC, Connect and gRPC-web': (stage) => protocols(stage, 'node'),
  'protocols at once on Deno: gRPC, Connect and gRPC-web': (stage) => protocols(stage, 'deno'),
};
/** Time limit for all flows, in milliseconds. */
const DEADLINE = 2_700_000;

setTimeout(() => {
  console.error(`FAIL  the checks of the page have not finished after ${DEADLINE} ms`);
  process.exit(1);
}, DEADLINE).unref();

const wanted = process.argv.slice(2);
const folder = await mkdtemp(join(tmpdir(), 'gossip-page-'));
const results = join(folder, 'results');
const [browser, served] = await Promise.all([
  launchChromium([RESOLVER_FLAG]),
  serve(['--results', results]),
]);
try {
  const stage = { browser, folder, results, url: served.url };
  for (const [name, flow] of Object.entries(FLOWS)) {
    if (wanted.length > 0 && !wanted.some((word) => name.includes(word))) continue;
    await check(name, () => flow(stage));
  }
} finally {
  await browser.close();
  await served.stop();
  await rm(folder, { recursive: true });
}
process.exitCode = exitCode();

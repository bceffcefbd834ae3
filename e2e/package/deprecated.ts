// node e2e/package/deprecated.ts: uses the deprecated entries of the installed package, where a bundle could
// break them: in files and threads that are named by a path, and in the class of errors. It is also compiled without
// the types of Node, so it imports none of its modules.
import { GossipError } from 'gossip';
import { components, readGraphFile } from 'gossip/graph';
import { nameFromFile } from 'gossip/graph/formats';
import { toGraphology } from 'gossip/measures';
import { checkStrategyFile, MEASURES, openStrategies } from 'gossip/strategies';

function expect(what: string, isTrue: boolean): void {
  if (!isTrue) throw new Error(`expected: ${what}`);
}

const { graph } = await readGraphFile('friends.txt');
expect('a connected graph', components(graph).count === 1);
expect('the name of the file', nameFromFile('friends.txt') === 'friends');
expect('a copy in graphology', toGraphology(graph).order === graph.nodeCount);
expect('the measures of strategies', MEASURES.includes('degree'));
const strategies = openStrategies(['e2e/package/strategies']);
await strategies.load('betweenness_weighted');
await strategies.load('first_measure');
const findings = await checkStrategyFile('e2e/package/strategies/first_measure.ts');
expect('no findings from the thread that checks', findings.length === 0);
const isOurs = (error: unknown): boolean => error instanceof GossipError;
expect('GossipError for a graph', (await readGraphFile('missing.txt').catch(isOurs)) === true);
expect('GossipError for a strategy', (await strategies.load('defualt').catch(isOurs)) === true);

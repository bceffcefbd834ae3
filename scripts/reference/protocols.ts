/** The reference of built-in protocols and strategies, from their declarations. */
import {
  describeFeatures,
  describeSettings,
  describeStrategyParameter,
  listProtocols,
  listStrategies,
  listWithoutMemory,
  type ProtocolRow,
} from '../../src/apps/cli/plugins/catalog.ts';
import { code, sentence, table, text } from './markdown.ts';

/** Short summaries of the strategies that differ from an earlier row only in their centrality. */
const VARIANTS: Record<string, string> = {
  eigenvector_weighted: 'the same with the eigenvector centrality',
  hub_score_weighted: 'the same with the HITS hub score',
  eigenvector_community_probabilities: 'the same with the eigenvector centrality',
  hub_score_community_probabilities: 'the same with the HITS hub score',
};

/** Returns the blocks of the page. */
export async function protocolsPage(): Promise<string[]> {
  const protocols = await listProtocols([]);
  const algorithms = await listStrategies([]);
  const strategies = algorithms.filter(({ name }) => !name.endsWith('_memory'));
  const withoutMemory = listWithoutMemory(algorithms).map(code);
  return [
    '# Protocols and strategies',
    'This page lists the built-in protocols and strategies. `gossip protocols` and `gossip strategies` print them too, together with\nyour custom ones.',
    '## Exchange protocols',
    'These protocols run [in rounds](../concepts/rounds.md) by default. With `--latency` or `--period`, they run in a\n[timed simulation](../concepts/time.md). The [epidemics](../concepts/epidemics.md) `sir`, `si` and `cascade` run only in synchronous rounds.',
    table(
      ['protocol', 'what it does', 'computes', 'supports'],
      protocols
        .filter(({ timed }) => !timed)
        .map((row) => {
          const { computed, features } = describeFeatures(row);
          return [
            code(row.name),
            text(row.summary),
            computed.join(', '),
            features.map(code).join(', '),
          ];
        }),
    ),
    '## Timed protocols',
    'Set a parameter with `--parameter NAME=VALUE`. The guides on [broadcast](../guides/broadcast.md) and\n[failure detection](../guides/failure-detection.md) say what each protocol models. To run a broadcast protocol on top of a\nmembership protocol, join their names with `+`, as in `--protocol plumtree+hyparview`. The combination has the parameters of both.',
    ...protocols.flatMap(timedBlocks),
    '## Strategies',
    'Choose one with `--algorithm`. [The guide](../guides/strategies.md) has their formulas.',
    table(
      ['strategy', 'what it does', 'each node must know', 'parameters (default)'],
      strategies.map(({ name, summary, knows, parameters }) => [
        code(name),
        VARIANTS[name] ?? text(summary),
        knows,
        text(Object.entries(parameters).map(describeStrategyParameter).join(', ')),
      ]),
    ),
    `Every strategy except ${withoutMemory.join(', ')} has two\nvariants with [memory](../guides/strategies.md#memory), whose names end in \`_memory\` and \`_complex_memory\`. They also have the\nparameter \`priorPartnerFactor\` (from 0 to 1, default 0.5).`,
  ];
}

function timedBlocks({ name, summary, timed }: ProtocolRow): string[] {
  if (timed === undefined) return [];
  const rows = (pairs: readonly (readonly string[])[]) =>
    pairs.map(([setting, meaning]) => [code(setting), text(meaning)]);
  const { parameters, presets, flags } = describeSettings(timed);
  return [
    `### ${name}`,
    summary.includes(':') ? `${text(summary)}.` : sentence(summary),
    table(['parameter and default', 'meaning'], rows(parameters)),
    table(['preset', 'values'], rows(presets)),
    flags && `Defaults: ${text(flags)}.`,
    timed.kinds.length === 0 ? '' : `Kinds of messages: ${timed.kinds.map(code).join(', ')}.`,
    table(['counter', 'meaning'], rows(Object.entries(timed.counters))),
  ];
}

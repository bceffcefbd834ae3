import { readFileSync } from 'node:fs';
import { parser } from '@prometheus-io/lezer-promql';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { exposed } from '../../../server/telemetry/exposed.fixture.ts';
import { scrapes } from './endpoints.fixture.ts';

/** Labels that Prometheus adds to the metrics of pods (deploy/monitoring/pods.yaml). */
const OF_TARGETS = ['namespace', 'pod', 'job', 'instance', 'app_kubernetes_io_component'];
/** Suffixes of the metrics of a histogram. */
const PARTS = ['bucket', 'sum', 'count'];

const read = (file: string) =>
  readFileSync(new URL(`../../../../deploy/monitoring/${file}`, import.meta.url), 'utf8');

interface Query {
  readonly expr: string;
  /** Texts that refer to labels of the result, as {{state}} or {{ $labels.state }}. */
  readonly texts: readonly string[];
}

function queries(): Query[] {
  const rules = parse(read('alerts.yaml')).spec.groups.flatMap(
    (group: { rules: { expr: string; annotations: Record<string, string> }[] }) => group.rules,
  );
  const { panels } = JSON.parse(read('gossip.json'));
  const targets = panels.flatMap(
    ({ targets }: { targets: { expr: string; legendFormat: string }[] }) => targets,
  );
  return [
    ...rules.map(({ expr, annotations }: { expr: string; annotations: object }) => ({
      expr,
      texts: Object.values(annotations),
    })),
    ...targets.map(({ expr, legendFormat }: { expr: string; legendFormat: string }) => ({
      expr,
      texts: [legendFormat],
    })),
  ];
}

/** Returns the names of metrics and labels in a PromQL expression, and its syntax errors. */
function namesIn(expr: string): { metrics: string[]; labels: string[]; errors: number[] } {
  const found = { metrics: [] as string[], labels: [] as string[], errors: [] as number[] };
  parser.parse(expr).iterate({
    enter({ name, type, from, to }) {
      if (type.isError) found.errors.push(from);
      if (name === 'Identifier') found.metrics.push(expr.slice(from, to));
      if (name === 'LabelName') found.labels.push(expr.slice(from, to));
    },
  });
  return found;
}

/** Returns all existing metrics with their labels. */
async function known(): Promise<Map<string, Set<string>>> {
  const all = new Map([['up', new Set<string>()]]);
  for (const scrape of Object.values(await scrapes())) {
    for (const [name, labels] of exposed(scrape)) {
      const isHistogram = scrape.includes(`# TYPE ${name} histogram`);
      for (const each of isHistogram ? PARTS.map((part) => `${name}_${part}`) : [name])
        all.set(each, labels);
    }
  }
  return all;
}

/** Returns the problems of a query. */
function problems({ expr, texts }: Query, all: ReadonlyMap<string, Set<string>>): string[] {
  const { metrics, labels, errors } = namesIn(expr);
  const there = new Set([...OF_TARGETS, ...metrics.flatMap((name) => [...(all.get(name) ?? [])])]);
  const shown = texts.flatMap((text) =>
    [...text.matchAll(/\{\{ *(?:\$labels\.)?(\w+) *\}\}/g)].map(([, label]) => label),
  );
  return [
    ...errors.map((at) => `no PromQL at ${at}`),
    ...(metrics.length === 0 ? ['it asks for nothing'] : []),
    ...metrics.filter((name) => !all.has(name)).map((name) => `no metric ${name}`),
    ...labels.filter((label) => !there.has(label)).map((label) => `no label ${label}`),
    ...shown.filter((label) => !labels.includes(label) && !OF_TARGETS.includes(label)),
  ].map((problem) => `${problem}: ${expr}`);
}

test('alerts and dashboard use only metrics and labels that exist', async () => {
  const all = await known();
  const asked = queries();
  assert.ok(asked.length > 10);
  assert.equal(
    asked.flatMap((query) => problems(query, all)),
    [],
  );
});

test('finds unknown metrics and invalid PromQL', async () => {
  const all = await known();
  for (const [expr, text, problem] of [
    ['sum(gossip_simulation)', '', 'no metric gossip_simulation'],
    ['sum by (phase) (gossip_simulations)', '', 'no label phase'],
    ['gossip_simulations{sate="Queued"}', '', 'no label sate'],
    ['sum by (state) (gossip_simulations', '', 'no PromQL at 34'],
    ['sum(gossip_simulations)', '{{state}}', 'state'],
  ])
    assert.equal(problems({ expr, texts: [text] }, all), [`${problem}: ${expr}`]);
});

test.run();

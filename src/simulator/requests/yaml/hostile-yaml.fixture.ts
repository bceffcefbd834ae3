import fc from 'fast-check';
import { mutated } from '../../../graph/formats/mutated.fixture.ts';

const RESOURCES = [
  `apiVersion: gossip.io/v1
kind: Graph
metadata: {name: g, labels: {series: a}}
spec:
  adjacencyList: &lines
  - 0 1 2,
  - "1 2"
  - 2
  nodeLabels: [ann, 'bob', c]
  valueList: |
    1,2,3
`,
  `apiVersion: gossip.io/v1
kind: Simulation
metadata: {name: s}
spec:
  graphSelector: {matchLabels: {name: g}}
  factor: [1, 2.5] # a comment
  parameters: {a: 1e3}
  simulationProperties: {x: &x a, y: *x}
---
`,
];

const PIECES = [
  '&a ',
  '*a',
  '*x',
  ': ',
  '- ',
  '[',
  ']',
  '{',
  '}',
  ', ',
  '? ',
  '! ',
  '!!int ',
  '!!omap ',
  '<<',
  '\n',
  '\r\n',
  '\t',
  '  ',
  '"',
  "'",
  '#',
  ' # ',
  '|\n',
  '>+1\n',
  '---\n',
  '...\n',
  '%YAML 1.1\n',
  '__proto__: ',
  '\0',
  '\ufeff',
  '\u202e',
  '\\',
  '007',
  '~',
  'é',
];

/** For tests: malicious YAML. */
export const hostileYaml: fc.Arbitrary<string> = fc.oneof(
  mutated(RESOURCES, PIECES),
  fc
    .array(fc.constantFrom(...PIECES, 'a', 'a: 1\n'), { maxLength: 40 })
    .map((parts) => parts.join('')),
);

/** For tests: YAML with `count` parts of kinds that are slow to parse. */
export const LONG_YAML: Readonly<Record<string, (count: number) => string>> = {
  keys: (count) => numbered(count, (i) => `k${i}: 1\n`),
  'ordered keys': (count) => `a: !!omap [${numbered(count, (i) => `k${i}: 1, `)}]`,
  'merged maps': (count) =>
    `%YAML 1.1\n---\na: &a {${numbered(count, (i) => `k${i}: 1, `)}}\n${numbered(500, (i) => `m${i}: {<<: *a}\n`)}`,
  anchors: (count) => numbered(count, (i) => `k${i}: &a${i} [1]\n`),
  aliases: (count) => `a: &a []\n${numbered(count, (i) => `k${i}: *a\n`)}`,
  tags: (count) => numbered(count, (i) => `k${i}: !t${i} 1\n`),
  'open brackets': (count) => '['.repeat(count),
  'open dashes': (count) => '- '.repeat(count),
  'empty maps': (count) => '{}'.repeat(count),
  'wrong escapes': (count) => `a: "${'\\q'.repeat(count)}"`,
  'open quotes': (count) => numbered(count, (i) => `k${i}: "x\n`),
  comments: (count) => `a: 1\n${'# b\n'.repeat(count)}`,
  documents: (count) => '---\n...\n'.repeat(count),
};

function numbered(count: number, part: (index: number) => string): string {
  return Array.from({ length: count }, (_, index) => part(index)).join('');
}

/** Decides where each control of the form is: unfolded because the question needs it, or in a folded section. */

import { textsOfSetting } from '../../../../../simulator/model/setting-texts.ts';
import { labelOf } from '../../labels.ts';
import type { Applicable } from './applicable.ts';
import { PARAMETER } from './form.ts';
import type { Question } from './questions.ts';
import { SCHEDULE } from './schedule.ts';

/** A folded section. */
export interface Section {
  readonly title: string;
  /** All its controls, including those of its subsections. */
  readonly controls: readonly string[];
  readonly subsections: readonly Section[];
}

/** The controls that every question needs, where they apply. */
const FIRST = ['preset', 'nodes'];
const LAST = ['repetitions', 'seed'];
/** The choice of protocols, and the settings that stay beside it wherever it is. */
const PROTOCOL = ['protocol', 'beta', 'gamma'];

/** A title, a pattern for the topics or else the names of the controls, and the subsections. A control is in the first that matches. */
type Rule = readonly [title: string, names: RegExp, subsections?: readonly Rule[]];

const FAULTS = [
  'crash',
  'partition',
  'churn',
  'pause',
  'restart',
  'leave',
  'rollingRestart',
  'slow',
  'join',
].map((fault): Rule => [labelOf(`faults.${fault}`), new RegExp(`^faults\\.${fault}\\.`)]);

const RULES: readonly Rule[] = [
  [labelOf('algorithm'), /^algorithm$/],
  ['Protocols', new RegExp(`^(${PROTOCOL.join('|')})$`)],
  ['Parameters', /^parameter\./],
  ['Faults', /^faults\./, [...FAULTS, [labelOf(SCHEDULE), /^faults\.schedule$/]]],
  ['Network', /^(network|nodeTable|peers)$/],
  ['Items and duration', /^(workload|period)$/],
  [labelOf('interest'), /^interest\./],
  [labelOf('until'), /^(until\.|maxRounds)/],
  ['More settings', /./],
];

/** Returns the names of the controls that apply: fields of the spec, `name`, `algorithm` and `parameter.<name>`. */
export function listControls({ usesAlgorithm, fields, parameters }: Applicable): string[] {
  return [
    ...(usesAlgorithm ? ['algorithm'] : []),
    ...Object.keys(fields),
    ...Array.from(parameters.keys(), (name) => PARAMETER + name),
    'name',
  ];
}

/** Gives each control that applies exactly one place. */
export function arrangeControls(
  { needs }: Question,
  applicable: Applicable,
): { readonly unfolded: string[]; readonly sections: Section[] } {
  const controls = listControls(applicable);
  const unfolded = [...FIRST, ...needs, ...LAST]
    .flatMap((name) => (name === 'protocol' ? PROTOCOL : name))
    .filter((name) => controls.includes(name) && !applicable.unlikely.includes(name));
  const folded = controls.filter((name) => !unfolded.includes(name));
  return { unfolded, sections: groupControls(folded, RULES) };
}

function groupControls(all: readonly string[], rules: readonly Rule[]): Section[] {
  const byRule = Map.groupBy(all, (name) =>
    rules.find(([, names]) => names.test(textsOfSetting(name)?.topic ?? name)),
  );
  return rules.flatMap((rule) => {
    const [title, , inner = []] = rule;
    const controls = byRule.get(rule);
    return controls ? { title, controls, subsections: groupControls(controls, inner) } : [];
  });
}

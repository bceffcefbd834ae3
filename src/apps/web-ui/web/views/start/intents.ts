import { CONTROL, type Form } from './form.ts';

/** A question that a simulation can answer, and the settings needed to answer it. */
interface Intent extends Pick<Form, 'fields'> {
  readonly title: string;
  readonly algorithms?: readonly string[];
}

/** The algorithms that a new form selects. */
export const FIRST_ALGORITHMS = [
  'default',
  'default_memory',
  'default_complex_memory',
  'community_probabilities',
];

/** The fields that a new form fills in. A single random start could decide a comparison. */
export const MANY_STARTS = { redraw: 'run' };

/** The examples that the form offers. */
export const INTENTS: readonly Intent[] = [
  { title: 'Which strategy is fastest?', algorithms: FIRST_ALGORITHMS, fields: MANY_STARTS },
  { title: 'How does a rumor spread?', fields: { start: 'source', ...MANY_STARTS } },
  { title: 'How fast do nodes agree?', fields: { aggregate: 'mean', ...MANY_STARTS } },
  {
    title: 'What if messages are lost?',
    fields: { start: 'source', ...MANY_STARTS, 'faults.loss': '0.2', [CONTROL]: 'yes' },
  },
  {
    title: 'Flood or gossipsub?',
    fields: { protocol: 'flood,gossipsub', latency: 'regions', 'faults.loss': '0, 0.05' },
  },
  {
    title: 'When is a crash noticed?',
    fields: {
      protocol: 'swim',
      preset: 'lan,wan',
      'faults.crash.count': '1',
      'faults.crash.at': '10s',
    },
  },
];

/** Returns the changes that fill the form with an example. The graph, the repetitions and the seed stay. */
export function withIntent({ fields }: Form, intent: Intent): Partial<Form> {
  const { repetitions = '', seed = '' } = fields;
  const { algorithms = ['default'] } = intent;
  return { algorithms, parameters: {}, fields: { repetitions, seed, ...intent.fields } };
}

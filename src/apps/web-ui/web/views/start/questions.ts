import { impliesRumor, listProtocolNames, type Offer } from './applicable.ts';
import { CONTROL, type Form } from './form.ts';

/** A question that a simulation can answer. It decides what the form fills in, and what it unfolds. */
export interface Question extends Pick<Form, 'algorithms' | 'fields'> {
  /** The value of the URL parameter `question`. */
  readonly name: string;
  readonly title: string;
  /** The kind of protocol that it is about. */
  readonly kind: 'exchange' | 'broadcast' | 'membership';
  /** The controls that are unfolded, where they apply. All others are in folded sections. */
  readonly needs: readonly string[];
}

/** A single random start could decide a comparison. */
const MANY_STARTS = { redraw: 'run' };
const NETWORK = ['latency', 'roundTrip', 'latencyUnit', 'latencyColumn', 'faults.loss'];

/** The question of a new form. */
export const STRATEGY: Question = {
  name: 'strategy',
  title: 'Which strategy is fastest?',
  kind: 'exchange',
  needs: ['algorithm', 'start', 'source'],
  algorithms: ['default', 'default_memory', 'default_complex_memory', 'community_probabilities'],
  fields: MANY_STARTS,
};

const RUMOR: Question = {
  name: 'rumor',
  title: 'How does a rumor spread?',
  kind: 'exchange',
  needs: ['protocol', 'start', 'source', 'fanOut'],
  algorithms: ['default'],
  fields: { start: 'source', ...MANY_STARTS },
};

const AGREEMENT: Question = {
  name: 'agreement',
  title: 'How fast do nodes agree?',
  kind: 'exchange',
  needs: ['protocol', 'aggregate', 'tolerance'],
  algorithms: ['default'],
  fields: { aggregate: 'mean', ...MANY_STARTS },
};

const LOSS: Question = {
  name: 'loss',
  title: 'What if messages are lost?',
  kind: 'exchange',
  needs: ['protocol', 'faults.loss', 'start'],
  algorithms: ['default'],
  fields: { start: 'source', ...MANY_STARTS, 'faults.loss': '0.2', [CONTROL]: 'yes' },
};

const BROADCAST: Question = {
  name: 'broadcast',
  title: 'Which broadcast is best?',
  kind: 'broadcast',
  needs: ['protocol', 'items', 'itemSize', ...NETWORK],
  algorithms: ['default'],
  fields: { protocol: 'flood,gossipsub', latency: 'regions', 'faults.loss': '0, 0.05' },
};

const CRASH: Question = {
  name: 'crash',
  title: 'When is a crash noticed?',
  kind: 'membership',
  needs: ['protocol', 'faults.crash.count', 'faults.crash.at', ...NETWORK],
  algorithms: ['default'],
  fields: {
    protocol: 'swim',
    preset: 'lan,wan',
    'faults.crash.count': '1',
    'faults.crash.at': '10s',
  },
};

/** The questions that the form offers. */
export const QUESTIONS: readonly Question[] = [STRATEGY, RUMOR, AGREEMENT, LOSS, BROADCAST, CRASH];

/** Returns the changes that set the form up for a question. The graph, the name, the repetitions and the seed stay. */
export function withQuestion(form: Form, { name, algorithms, fields }: Question): Partial<Form> {
  const { repetitions = '', seed = '' } = form.fields;
  return { question: name, algorithms, parameters: {}, fields: { repetitions, seed, ...fields } };
}

/**
 * Returns the question of a form. If a link names none, or one that has no controls for its protocols, the settings
 * decide. The question that a link names never changes what it starts.
 */
export function findQuestion(form: Form, { protocols }: Offer): Question {
  const names = listProtocolNames(form);
  const areAll = (kind: Question['kind']) =>
    names.every((name) => protocols.find((protocol) => protocol.name === name)?.kind === kind);
  const named = QUESTIONS.find(({ name }) => name === form.question);
  if (named !== undefined && (named.kind !== 'exchange' || areAll('exchange'))) return named;
  if (!areAll('exchange')) {
    const hasPair = names.some((name) => name.includes('+'));
    return areAll('membership') && !hasPair ? CRASH : BROADCAST;
  }
  if (`${form.algorithms}` !== 'default') return STRATEGY;
  if (form.fields['faults.loss']) return LOSS;
  if (protocols.some((protocol) => names.includes(protocol.name) && impliesRumor(protocol)))
    return RUMOR;
  if (form.fields.aggregate) return AGREEMENT;
  return form.fields.start === 'source' ? RUMOR : STRATEGY;
}

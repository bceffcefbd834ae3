import { impliesRumor, listProtocolNames, type Offer } from './applicable.ts';
import { CONTROL, type Form } from './form.ts';
import { DOWN, DOWN_LABEL, isSearchField } from './search.ts';

/** A question that a simulation can answer. It decides what the form fills in, and what it unfolds. */
export interface Question extends Pick<Form, 'algorithms' | 'fields'> {
  /** The value of the URL parameter `question`. */
  readonly name: string;
  readonly title: string;
  /** The kind of protocol that it is about. */
  readonly kind: 'exchange' | 'broadcast' | 'membership';
  /** The controls that are unfolded, where they apply. All others are in folded sections. */
  readonly needs: readonly string[];
  /** The texts of the controls that mean something narrower in this question. */
  readonly texts?: Readonly<Record<string, { readonly label?: string; readonly help: string }>>;
}

const NETWORK = ['latency', 'roundTrip', 'latencyUnit', 'latencyColumn', 'faults.loss'];

/** The question of a new form. It starts a search, and all others start simulations. */
export const BEST: Question = {
  name: 'best',
  title: 'Which strategy is fastest?',
  kind: 'exchange',
  needs: ['start', 'faults.loss', DOWN, 'source'],
  texts: {
    runningFor: { help: 'Nodes learn about their neighbors during these rounds.' },
    start: {
      help: 'Random values, the values stored in the graph, node numbers, or a rumor that only a source node knows.',
    },
    'faults.loss': { help: 'For example, 0.05 or 5 %.' },
    [DOWN]: {
      label: DOWN_LABEL,
      help: 'For example, 0.1. Each run selects other nodes, which are down throughout.',
    },
    seed: { help: 'The same seed gives the same answer.' },
  },
  algorithms: ['default'],
  fields: {},
};

const STRATEGY: Question = {
  name: 'strategy',
  title: 'Compare chosen algorithms',
  kind: 'exchange',
  needs: ['algorithm', 'start', 'source'],
  algorithms: ['default', 'default_memory', 'default_complex_memory', 'community_probabilities'],
  fields: {},
};

const RUMOR: Question = {
  name: 'rumor',
  title: 'How does a rumor spread?',
  kind: 'exchange',
  needs: ['protocol', 'start', 'source', 'fanOut'],
  algorithms: ['default'],
  fields: { start: 'source' },
};

const AGREEMENT: Question = {
  name: 'agreement',
  title: 'How fast do nodes agree?',
  kind: 'exchange',
  needs: ['protocol', 'aggregate', 'tolerance'],
  algorithms: ['default'],
  fields: { aggregate: 'mean' },
};

const LOSS: Question = {
  name: 'loss',
  title: 'What if messages are lost?',
  kind: 'exchange',
  needs: ['protocol', 'faults.loss', 'start'],
  algorithms: ['default'],
  fields: { start: 'source', 'faults.loss': '0.2', [CONTROL]: 'yes' },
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
export const QUESTIONS: readonly Question[] = [
  BEST,
  STRATEGY,
  RUMOR,
  AGREEMENT,
  LOSS,
  BROADCAST,
  CRASH,
];

/** Returns the changes that set the form up for a question. The graph, the name, the repetitions and the seed stay. */
export function withQuestion(form: Form, { name, algorithms, fields }: Question): Partial<Form> {
  const { repetitions = '', seed = '' } = form.fields;
  return { question: name, algorithms, parameters: {}, fields: { repetitions, seed, ...fields } };
}

/**
 * Returns the question of a form. If a link names none, or one that has no controls for its settings, the settings
 * decide. Only `BEST` changes what a link starts, so a link must name it.
 */
export function findQuestion(form: Form, { protocols }: Offer): Question {
  const names = listProtocolNames(form);
  const areAll = (kind: Question['kind']) =>
    names.every((name) => protocols.find((protocol) => protocol.name === name)?.kind === kind);
  const named = QUESTIONS.find(({ name }) => name === form.question);
  const isOpen = named !== undefined && (named !== BEST || fitsSearch(form));
  if (isOpen && (named.kind !== 'exchange' || areAll('exchange'))) return named;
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

/** Whether a search would ignore nothing but the repetitions, which stay in the form for the other questions. */
function fitsSearch({ algorithms, fields }: Form): boolean {
  const given = Object.keys(fields).filter((path) => fields[path] && path !== 'repetitions');
  return `${algorithms}` === 'default' && given.every(isSearchField);
}

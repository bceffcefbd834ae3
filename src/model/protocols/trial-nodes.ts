import type { Aggregate, Participant, Protocol } from './protocol.ts';

/** The rules that the calls of a protocol can break. */
export type Rule =
  | 'runs'
  | 'messages complete'
  | 'numbers finite'
  | 'input unchanged'
  | 'news'
  | 'synchronous rounds';

/** Is called with each problem. */
export type Report = (rule: Rule, problem: string) => void;

/** A node in an exchange, by the indices of both nodes. */
export interface Side {
  readonly node: number;
  readonly other: number;
  readonly isInitiator: boolean;
}

/** Nodes that use a protocol, and report what it does wrong. */
export interface TrialNodes {
  readonly values: Float64Array;
  begin(node: number): void;
  /** Returns what a node says. */
  say(side: Side): Float64Array;
  /** Makes a node hear a message; `said` is null if the node itself said nothing. */
  hear(side: Side, message: Float64Array, said: Float64Array | null, exchanges: number): void;
  isNews(side: Side, message: Float64Array): boolean;
}

type Method = 'begin' | 'say' | 'hear' | 'isNews';
type Parts = Pick<Participant, 'kept' | 'keptForNeighbor' | 'said'> & {
  readonly message: Float64Array;
};

/** The arrays that each method must not change. */
const FIXED: Readonly<Record<Method, readonly (keyof Parts)[]>> = {
  begin: ['keptForNeighbor'],
  say: [],
  hear: ['message', 'said'],
  isNews: ['message', 'kept', 'keptForNeighbor'],
};

/**
 * Creates nodes that all know each other.
 *
 * @param filler the content of arrays that a protocol must overwrite or ignore
 */
export function createTrialNodes(
  protocol: Protocol,
  { aggregate, start }: { readonly aggregate: Aggregate; readonly start: readonly number[] },
  filler: number,
  report: Report,
): TrialNodes {
  const { numbers } = protocol;
  const values = Float64Array.from(start);
  const kept = start.map(() => new Float64Array(numbers.node));
  const forNeighbors = start.map(() => start.map(() => new Float64Array(numbers.neighbor)));
  const createFilled = () => new Float64Array(numbers.message).fill(filler);
  const unsaid = createFilled();

  function call(
    method: Method,
    { node, other, isInitiator }: Side,
    message: Float64Array,
    said: Float64Array = unsaid,
    exchanges = 0,
  ): unknown {
    const parts: Parts = {
      ...{ kept: kept[node], keptForNeighbor: forNeighbors[node][other], said, message },
    };
    const before = FIXED[method].map((part) => parts[part].slice());
    const participant: Participant = Object.freeze({
      ...{ aggregate, isInitiator, exchanges, said },
      ...{ kept: parts.kept, keptForNeighbor: parts.keptForNeighbor },
      get value() {
        return values[node];
      },
      set value(value) {
        if (method !== 'hear') {
          report('input unchanged', `${method} changes value; only hear may change it`);
        }
        values[node] = value;
      },
    });
    const result = protocol[method]?.(participant, message);
    for (const [index, part] of FIXED[method].entries()) {
      if (isSame(before[index], parts[part])) continue;
      report('input unchanged', `${method} changes ${part}; it must only read it`);
    }
    return result;
  }

  function refuseInfinite(array: Float64Array, describe: (index: number) => string): void {
    const index = array.findIndex((value) => !Number.isFinite(value));
    if (index >= 0) report('numbers finite', `${describe(index)}; it must be a finite number`);
  }

  return {
    values,
    begin(node) {
      const other = (node + 1) % start.length;
      call('begin', { node, other, isInitiator: true }, unsaid);
    },
    say(side) {
      const message = createFilled();
      call('say', side, message);
      const missing = message.indexOf(filler);
      if (missing >= 0) {
        report(
          'messages complete',
          `say does not write message[${missing}]; it must write all ${numbers.message} numbers`,
        );
      }
      refuseInfinite(message, (index) => `say writes ${message[index]} to message[${index}]`);
      return message;
    },
    hear(side, message, said, exchanges) {
      call('hear', side, message, said ?? unsaid, exchanges);
      refuseInfinite(values, (index) => `hear sets value to ${values[index]}`);
    },
    isNews: (side, message) => call('isNews', side, message) === true,
  };
}

function isSame(a: Float64Array, b: Float64Array): boolean {
  return a.every((value, index) => Object.is(value, b[index]));
}

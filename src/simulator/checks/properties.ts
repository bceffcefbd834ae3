/** The properties that the final state of a timed run can be checked for. docs/guides/fuzzing.md defines them. */

/** What each property says, as a clause. */
export const PROPERTIES = {
  delivery: 'every surviving node has every item that it is owed',
  recovery: 'items that are published well after the faults reach every surviving node',
  views: 'all views are right or, if they are partial, connected',
} as const;

/** The name of a property. */
export type Property = keyof typeof PROPERTIES;

/** A way in which a run breaks a property. Nodes are indices into the graph. */
export interface Violation {
  /**
   * - `missing`: `node` never got `item`.
   * - `forgotten`: `node` had `item`, but no longer has it.
   * - `unpublished`: `node` delivered `item`, whose source was down.
   * - `stale`, `unlisted`: `node` lists `peer`, which is down or has moved, or does not list it although it is up.
   * - `split`: no path of views joins `node` and `peer`.
   * - `unanswered`: the program of `node` has answered no `read` since `time`.
   * - `error`: a handler threw or did not return, or a program exited.
   */
  readonly kind:
    | 'missing'
    | 'forgotten'
    | 'unpublished'
    | 'stale'
    | 'unlisted'
    | 'split'
    | 'unanswered'
    | 'error';
  /** A clause that names the nodes and the item, such as "node 2 never got item 0". */
  readonly text: string;
  readonly node?: number;
  readonly peer?: number;
  readonly item?: number;
  /** In milliseconds since the end of the warm-up. */
  readonly time?: number;
}

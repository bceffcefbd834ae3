/**
 * What a timed protocol says about itself, for answers and reports. It is plain data, because results store it: reading them
 * needs no code. It is not part of a simulation's id. No text should contain the protocol's name, which answers add.
 */

/**
 * Conditions on a run, which must all hold. Each names a parameter, `items`, `warmUp`, or a fault such as `partition`.
 * `true` means that it is on, above 0 or present, and `false` the opposite. Durations are in milliseconds.
 */
export type RunConditions = Readonly<Record<string, boolean | { readonly below: number }>>;

/** A text that is true only of some runs. */
export interface ConditionalText {
  readonly text: string;
  /** Default: all runs. */
  readonly when?: RunConditions;
}

/** What a reader must know so that the numbers do not mislead. Its text is a clause that follows "With NAME, ". */
export interface Caveat extends ConditionalText {
  /** The outcomes beside which it is shown. Default: it is shown with all. */
  readonly about?: readonly string[];
  /** Whether it says why runs lack these outcomes, however long they are. It is then shown only where some do. */
  readonly explainsAbsence?: boolean;
}

/** More about one of the protocol's `counters`. */
export interface CounterDescription {
  /** What it counts, such as "frames". Axes and sentences have it after the counter's name. */
  readonly unit?: string;
  /** Lets comparisons name the best. Default: neither less nor more is better. */
  readonly lessIsBetter?: boolean;
  /** A clause for the headline of an answer in which the counter is above 0. */
  readonly warning?: string;
}

/** The block of a product's config file that a preset stands for. */
export interface ConfigBlock {
  readonly product: string;
  readonly block: string;
  /** By parameter, its key in the block; null if the product has a fixed value. */
  readonly keys: Readonly<Record<string, string | null>>;
}

/** The field `description` of a timed protocol. */
export interface ProtocolDescription {
  /** Its name in the literature, such as "SWIM". */
  readonly title?: string;
  /** Authors and year, such as "Das, Gupta and Motivala 2002". */
  readonly citation?: string;
  /** Sentences for the methods of a report. */
  readonly methods?: readonly (string | ConditionalText)[];
  readonly caveats?: readonly Caveat[];
  /** By kind of message, what it is for. Answers add up the bytes of kinds with the same label. */
  readonly kindLabels?: Readonly<Record<string, string>>;
  /** What its items are, in the plural. Default: "items". */
  readonly itemLabel?: string;
  /** By the name of a counter. */
  readonly outcomes?: Readonly<Record<string, CounterDescription>>;
  /** Whether nodes probe their members, and report failures with `accuse`. Default: whether any run shows that. */
  readonly probes?: boolean;
  /** Whether nodes suspect a member before they declare it dead. Default: whether any run shows that. */
  readonly suspects?: boolean;
  /** By preset. Answers then state the parameters under their keys. */
  readonly configs?: Readonly<Record<string, ConfigBlock>>;
}

/**
 * A timed protocol's description of itself, used in analysis results and reports. It is plain data, so that it can be
 * stored with the results and read without loading the protocol's code. It does not affect a simulation's id. Leave the
 * protocol's name out of all strings, because the analysis adds the name when it shows them.
 */

/**
 * A set of conditions, all of which a run must meet. Each key is `items`, `warmUp`, `newAddress`, or the name of a
 * parameter, of a preset, or of a fault such as `partition`. The value `true` requires that setting to be enabled, above 0
 * or present, and `false` requires the opposite. Durations in `below` are in milliseconds.
 */
export type RunConditions = Readonly<Record<string, boolean | { readonly below: number }>>;

/** Text that applies only to some runs. */
export interface ConditionalText {
  readonly text: string;
  /** The runs that the text applies to. Default: all runs. */
  readonly when?: RunConditions;
}

/**
 * A warning that readers need in order to interpret the numbers correctly. Write its text as a clause that follows
 * "With NAME, ".
 */
export interface Caveat extends ConditionalText {
  /** The outcomes next to which the caveat is shown. Default: all outcomes. */
  readonly about?: readonly string[];
  /**
   * Whether the caveat explains why the outcomes listed in `about` can be missing from a run, no matter how long the
   * run lasts. If true, the caveat is only shown when those outcomes are missing from some runs.
   */
  readonly explainsAbsence?: boolean;
}

/** Additional information about one of the protocol's `counters`. */
export interface CounterDescription {
  /** The unit of the counter, such as "frames". It appears after the counter's name on axes and in sentences. */
  readonly unit?: string;
  /** Whether lower values are better, which lets comparisons name a winner. Default: neither direction is better. */
  readonly lessIsBetter?: boolean;
  /** The runs in which the counter can count anything. Other runs meet no limit on it. Default: all runs. */
  readonly when?: RunConditions;
  /** A clause that is added when a limit on the counter is met, to say what that depends on. */
  readonly proviso?: string;
  /** Whether the tables of answers show the counter, unless it is 0 in all rows. Default: false. */
  readonly inTables?: boolean;
  /** A clause that is added to the headline of an analysis result if the counter is above 0. */
  readonly warning?: string;
}

/** The block of a product's config file that corresponds to a preset. */
export interface ConfigBlock {
  readonly product: string;
  readonly block: string;
  /** Maps each parameter to its key in the block, or to null if the product hard-codes the value. */
  readonly keys: Readonly<Record<string, string | null>>;
}

/** The `description` field of a timed protocol. */
export interface ProtocolDescription {
  /** The protocol's name in the literature, such as "SWIM". */
  readonly title?: string;
  /** Authors and year, such as "Das, Gupta and Motivala 2002". */
  readonly citation?: string;
  /** Sentences for the methods section of a report. */
  readonly methods?: readonly (string | ConditionalText)[];
  readonly caveats?: readonly Caveat[];
  /**
   * Maps each message kind to a label that describes its purpose. The analysis reports traffic per label, adding up the
   * bytes of all kinds with the same label.
   */
  readonly kindLabels?: Readonly<Record<string, string>>;
  /** A plural noun for the protocol's items. Default: "items". */
  readonly itemLabel?: string | ConditionalText;
  /** Whether items have a payload of `node.itemBytes`. If not, answers omit the default item size. Default: true. */
  readonly payloads?: boolean;
  /** Descriptions of the protocol's counters, by counter name. */
  readonly outcomes?: Readonly<Record<string, CounterDescription>>;
  /**
   * Whether nodes probe members and report failed probes with `accuse`. Default: inferred from the runs. Null means
   * that probes may fail without a report; runs then have no `false_suspicions`.
   */
  readonly probes?: boolean | null;
  /**
   * Whether nodes suspect a member before declaring it dead. Default: inferred from the runs. Null means that nodes may
   * suspect a member without a report; runs then have no `first_suspect_ms`.
   */
  readonly suspects?: boolean | null;
  /**
   * For each preset, the corresponding block of a product's config file. The analysis uses it to show parameters with
   * the names that they have in that config file.
   */
  readonly configs?: Readonly<Record<string, ConfigBlock>>;
}

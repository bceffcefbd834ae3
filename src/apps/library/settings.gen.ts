// Generated from src/model/settings.ts by `npm run generate`. Do not edit.

/** The options of `simulate` that are settings of a Simulation. */
export interface SettingOptions {
  /** number of runs per graph and combination of parameters (default: 30, but 1 in a Simulation resource; 5 if live) */
  readonly repetitions?: number;
  /** weight of the neighbors that favor selects; other neighbors have weight 1; multiple values define a sweep (default: 1.5) */
  readonly factor?: number | readonly (number)[];
  /** with memory, the factor from 0 to 1 that the weight of a previous partner is multiplied by; multiple values define a sweep (default: 0.5) */
  readonly priorPartnerFactor?: number | readonly (number)[];
  /** for strategies that mix weights, the share from 0 to 1 of the community weights beside the measure; multiple values define a sweep (default: 0.5) */
  readonly weightingParamA?: number | readonly (number)[];
  /** whether factor applies to the neighbors inside or outside the node's community (default: inside) */
  readonly favor?: "inside" | "outside";
  /** how the two nodes of an exchange combine their values (default: minimum) */
  readonly aggregate?: "minimum" | "maximum" | "mean";
  /** what two nodes tell each other; gossip protocols lists all protocols (default: push-pull) */
  readonly protocol?: string;
  /** number of partners that a node chooses per turn (default: 1) */
  readonly fanOut?: number;
  /** when nodes that spread a rumor lose interest in it (default: never) */
  readonly interest?: {
    /** exchanges that count: those with a node that knew the rumor (feedback), or all (blind) (default: feedback) */
    readonly after?: "feedback" | "blind";
    /** lose interest after k such exchanges, or with probability 1 / k after each (default: counter) */
    readonly by?: "counter" | "coin";
    /** number of such exchanges until a node loses interest; with coin, their mean (default: 1) */
    readonly k?: number;
  };
  /** with aggregate: mean, a run has converged when max - min has fallen to this share of its start (default: 0.001) */
  readonly tolerance?: number;
  /** the order in which nodes start their exchanges in a round (default: ascending) */
  readonly schedule?: "ascending" | "shuffled" | "random" | "synchronous" | "asynchronous";
  /** the order of nodes with text labels, as in the file or sorted by name (default: file) */
  readonly orderNodes?: "file" | "name";
  /** what to play of a graph in several parts: largest is the largest part, or that of a named source; edges joins the parts with random edges; none plays the graph as it is (default: largest, but none if the rounds are limited or with a membership protocol) */
  readonly connect?: "edges" | "largest" | "none";
  /** what nodes start with: the graph's values (its valueList, or else the node attribute value), their numbers, random values, or a rumor at a source (default: values if the graph has a valueList, or else random) */
  readonly start?: "values" | "numbers" | "random" | "source";
  /** with start: source, the informed nodes by id or name, such as ann,bob; by an attribute, such as class=home; or random or max-degree (default: random) */
  readonly source?: number | string | readonly (number | string)[];
  /** with start: source, the number of informed nodes; they are random unless source names them (default: 1) */
  readonly sources?: number;
  /** with schedule: asynchronous, the clocks of the nodes (default: rate 1) */
  readonly clock?: {
    /** mean number of turns per round of each node: 1, degree, or the name of a numeric node attribute in the graph's file */
    readonly rate: 1 | string;
  };
  /** simulated faults (default: none) */
  readonly faults?: {
    /** probability that a message is lost; requests and replies are lost independently */
    readonly loss?: number;
    /** nodes that stop */
    readonly crash?: {
      /** share of the nodes that it affects, above 0 to 1; each run draws them */
      readonly share?: number;
      /** number of nodes that it affects; each run draws them */
      readonly count?: number;
      /** the nodes that it affects, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the nodes that it affects, by an attribute, such as class=home or region=east-us+west-europe; != selects the others */
      readonly where?: string;
      /** the round or time from which on the nodes are down */
      readonly at?: number | string;
      /** probability per round, or in time per second, that a node crashes, instead of at */
      readonly rate?: number;
      /** mean number of rounds, or mean time, until a node is up again (default: never) */
      readonly recover?: number | string;
      /** nodes come back with their start value, instead of their last state (default: false) */
      readonly amnesia?: boolean;
    };
    /** nodes that leave and come back, again and again (default: all nodes) */
    readonly churn?: {
      /** share of the nodes that it affects, above 0 to 1; each run draws them */
      readonly share?: number;
      /** number of nodes that it affects; each run draws them */
      readonly count?: number;
      /** the nodes that it affects, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the nodes that it affects, by an attribute, such as class=home or region=east-us+west-europe; != selects the others */
      readonly where?: string;
      /** how long a node is up each time */
      readonly session: {
        /** mean length, in rounds or as a duration */
        readonly mean: number | string;
        /** distribution of the lengths (default: exponential) */
        readonly distribution?: "exponential" | "weibull" | "pareto";
        /** shape of a Weibull distribution (from 0.5) or of a Pareto distribution (from 1.1) */
        readonly shape?: number;
      };
      /** how long it is down each time */
      readonly pause: {
        /** mean length, in rounds or as a duration */
        readonly mean: number | string;
        /** distribution of the lengths (default: exponential) */
        readonly distribution?: "exponential" | "weibull" | "pareto";
        /** shape of a Weibull distribution (from 0.5) or of a Pareto distribution (from 1.1) */
        readonly shape?: number;
      };
      /** nodes come back with their start value, instead of their last state (default: false) */
      readonly amnesia?: boolean;
    };
    /** a split of the network into the chosen nodes and the others */
    readonly partition?: {
      /** share of the nodes that it affects, above 0 to 1; each run draws them */
      readonly share?: number;
      /** number of nodes that it affects; each run draws them */
      readonly count?: number;
      /** the nodes that it affects, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the nodes that it affects, by an attribute, such as class=home or region=east-us+west-europe; != selects the others */
      readonly where?: string;
      /** the community that is cut off; requires communities: planted */
      readonly community?: number | string;
      /** the round or time from which on links between the two sides fail */
      readonly from: number | string;
      /** the round or time from which on they work again */
      readonly until: number | string;
      /** lose only messages from the chosen nodes to the others (default: false) */
      readonly oneWay?: boolean;
      /** in time: lose only messages from the others to the chosen nodes */
      readonly inbound?: boolean;
      /** in time: lose only datagrams, as if UDP were blocked */
      readonly datagrams?: boolean;
      /** in time: the nodes on the other side, such as region=west-europe; all includes the chosen ones (default: the others) */
      readonly peers?: string;
    };
    /** nodes that are down for a while and keep their state */
    readonly pause?: {
      /** share of the nodes that it affects, above 0 to 1; each run draws them */
      readonly share?: number;
      /** number of nodes that it affects; each run draws them */
      readonly count?: number;
      /** the nodes that it affects, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the nodes that it affects, by an attribute, such as class=home or region=east-us+west-europe; != selects the others */
      readonly where?: string;
      /** in time: the length of repeated pauses, which from and until may limit */
      readonly length?: number | string;
      /** with length: the mean of the random time before each pause */
      readonly every?: number | string;
      /** the round or time from which on the nodes are down */
      readonly from?: number | string;
      /** the round or time from which on they are up again */
      readonly until?: number | string;
    };
    /** in time: nodes that crash, and come back without their state */
    readonly restart?: {
      /** share of the nodes that it affects, above 0 to 1; each run draws them */
      readonly share?: number;
      /** number of nodes that it affects; each run draws them */
      readonly count?: number;
      /** the nodes that it affects, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the nodes that it affects, by an attribute, such as class=home or region=east-us+west-europe; != selects the others */
      readonly where?: string;
      /** the time at which the nodes crash */
      readonly from: number | string;
      /** the time at which they start anew */
      readonly until: number | string;
    };
    /** in time: overloaded nodes, which handle messages late while their timers run */
    readonly slow?: {
      /** share of the nodes that it affects, above 0 to 1; each run draws them */
      readonly share?: number;
      /** number of nodes that it affects; each run draws them */
      readonly count?: number;
      /** the nodes that it affects, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the nodes that it affects, by an attribute, such as class=home or region=east-us+west-europe; != selects the others */
      readonly where?: string;
      /** how long each message waits at such a node before it is handled */
      readonly delay: number | string;
      /** the time from which on the nodes are slow (default: 0s) */
      readonly from?: number | string;
      /** the time from which on they are no longer slow (default: never) */
      readonly until?: number | string;
    };
    /** in time: nodes that are not there at first, and then start knowing nobody */
    readonly join?: {
      /** share of the nodes that it affects, above 0 to 1; each run draws them */
      readonly share?: number;
      /** number of nodes that it affects; each run draws them */
      readonly count?: number;
      /** the nodes that it affects, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the nodes that it affects, by an attribute, such as class=home or region=east-us+west-europe; != selects the others */
      readonly where?: string;
      /** the time at which the nodes start */
      readonly at: number | string;
      /** they start one by one at equal intervals, the last this long after the first */
      readonly over?: number | string;
      /** with a membership protocol: the node through which nodes join, by id or name (default: a random one that is up) */
      readonly contact?: number | string;
    };
  };
  /** when a run ends (default: when all nodes that are up agree) */
  readonly until?: {
    /** nodes that must agree: those that are up, or all (default: up) */
    readonly among?: "up" | "all";
    /** number of rounds in a row after which they must agree (default: 1) */
    readonly rounds?: number;
    /** end when this share of all nodes holds the final value */
    readonly coverage?: number;
    /** end after this number of rounds */
    readonly fixed?: number;
  };
  /** draw start values once per graph, or anew for each run (default: graph) */
  readonly redraw?: "graph" | "run";
  /** louvain finds the communities, planted uses the graph's own (default: louvain) */
  readonly communities?: "louvain" | "planted";
  /** seed of all random numbers; the same seed gives the same runs (default: a random seed, which the results record) */
  readonly seed?: number;
  /** stop a run after this many rounds, even if it has not converged (default: 10000) */
  readonly maxRounds?: number;
  /** decimals that measures are rounded to (default: 4 up to 1,000 nodes, full precision above) */
  readonly measureDecimals?: number;
  /** play on this many nodes, without a graph file (default: the nodes of the graph) */
  readonly nodes?: number;
  /** a table with attributes of the nodes, such as region, latitude, longitude, upload or class. Without a graph, each row is a node, or a group of nodes if it has a count. Flags and studies name a file; elsewhere it is the text in CSV (default: none) */
  readonly nodeTable?: string;
  /** number of neighbors of each node in the random graph that a broadcast protocol gets without a graph file (default: 20, or fewer on few nodes) */
  readonly peers?: number;
  /** the delay of a message, one way: 50ms; 10ms..150ms, drawn for each pair of nodes; edges or edges:NAME, a number of each edge; distance, from the nodes' coordinates; regions, or some of them as in regions:east-us,west-europe (East US, West US 2, Brazil South, West Europe, Central India, Southeast Asia, Japan East, Australia East); or a file with a table of sites (default: rounds instead of time; 50ms for a broadcast protocol; 0ms with a period) */
  readonly latency?: number | string;
  /** a table of your own for latency: regions, which is then the default latency (default: eight regions of Azure) */
  readonly regions?: {
    /** names of the regions */
    readonly names: string | readonly (string)[];
    /** one-way latencies in milliseconds: a row for each region that sends, with a number for each that receives, in the order of the names */
    readonly ms?: number | readonly (number)[] | readonly (number | readonly (number)[])[];
    /** in place of ms, as results have more than 100 regions: the same numbers in microseconds, as unsigned 32-bit little-endian integers in base64 */
    readonly packed?: string;
    /** set in results if nodes are in the regions whose names they have */
    readonly byName?: true;
  };
  /** whether the latencies of a table or of edges are round trips, which are halved (default: what their header, title or name says, or else false) */
  readonly roundTrip?: boolean;
  /** the unit of the latencies of a table or of edges (default: what their header, title or name says, or else ms) */
  readonly latencyUnit?: "s" | "ms" | "us" | "ns";
  /** the column of a table with the latencies, by name or by number from 1; or the attribute of edges (default: the one that is named like a latency, a mean or a median) */
  readonly latencyColumn?: string;
  /** mean of a random extra delay of each message (default: 0ms) */
  readonly jitter?: number | string;
  /** the uplink of each node, per second, such as 20Mbit; or nodes, for the node attribute upload or host_bandwidth_up (default: unlimited) */
  readonly upload?: number | string;
  /** whether a limited uplink gives equal shares to its peers, or sends one message after another (default: fair) */
  readonly uplink?: "fair" | "fifo";
  /** tcp and quic have a congestion window and lose segments; without a window, a lost message is retransmitted, or streams are reliable (default: tcp) */
  readonly streams?: "tcp" | "quic" | "retransmitted" | "reliable";
  /** how long a message on a stream is retransmitted (default: 30s for gossipsub and flood; else 10s, or the protocol's) */
  readonly streamTimeout?: number | string;
  /** number of items that are published in a run; 0 only with a membership protocol (default: 20, or as many as the duration has room for; 0 with swim) */
  readonly items?: number;
  /** the payload of an item, or the size of a message of an exchange (default: 200B; 8B with swim) */
  readonly itemSize?: number | string;
  /** the time between two items (default: 3s) */
  readonly itemInterval?: number | string;
  /** the time before anything is published, fails or is counted; all other times count from its end (default: the protocol's) */
  readonly warmUp?: number | string;
  /** the length of a run after the warm-up; a run of an exchange protocol ends earlier if the live nodes agree (default: items times their interval, plus 10s; for a membership protocol, also time to react to the latest fault; for an exchange protocol, 1000 periods after the latest fault) */
  readonly duration?: number | string;
  /** the time between two turns of a node with an exchange protocol (default: rounds instead of time; 200ms with a latency) */
  readonly period?: number | string;
  /** named values for the parameters of a broadcast protocol; gossip protocols lists them (default: none) */
  readonly preset?: string;
}

/** The settings of which a comparison can have several values. */
export type ListedSetting =
  | 'schedule'
  | 'aggregate'
  | 'start'
  | 'source'
  | 'redraw'
  | 'communities'
  | 'seed'
  | 'randomInitialization'
  | 'protocol'
  | 'fanOut'
  | 'interest'
  | 'tolerance'
  | 'orderNodes'
  | 'connect'
  | 'sources'
  | 'clock'
  | 'faults'
  | 'until'
  | 'maxRounds'
  | 'measureDecimals'
  | 'nodes'
  | 'nodeTable'
  | 'peers'
  | 'latency'
  | 'jitter'
  | 'upload'
  | 'uplink'
  | 'streams'
  | 'streamTimeout'
  | 'items'
  | 'itemSize'
  | 'itemInterval'
  | 'warmUp'
  | 'duration'
  | 'period'
  | 'preset';

// Generated from src/simulator/model/settings.ts by `npm run generate`. Do not edit.

/** The options of `simulate` that are settings of a Simulation. */
export interface SettingOptions {
  /** number of runs for each graph and each combination of parameters (default: 30, but 1 in a Simulation resource; 5 for live runs) */
  readonly repetitions?: number;
  /** weight of the favored neighbors, which the setting "favor" selects; other neighbors have weight 1; multiple values define a sweep (default: 1.5) */
  readonly factor?: number | readonly (number)[];
  /** for algorithms with memory, the weight of a previous partner is multiplied by this factor, from 0 to 1; multiple values define a sweep (default: 0.5) */
  readonly priorPartnerFactor?: number | readonly (number)[];
  /** for strategies that mix community-based weights with a centrality, the share of the mix that comes from the community-based weights, from 0 to 1; multiple values define a sweep (default: 0.5) */
  readonly weightingParamA?: number | readonly (number)[];
  /** which neighbors get the weight from the setting "factor": those inside the node's community, or those outside it (default: inside) */
  readonly favor?: "inside" | "outside";
  /** how the two nodes of an exchange combine their values (default: minimum) */
  readonly aggregate?: "minimum" | "maximum" | "mean";
  /** the protocol that defines what nodes send each other; run "gossip protocols" for a list (default: push-pull) */
  readonly protocol?: string;
  /** number of partners that a node chooses per turn (default: 1) */
  readonly fanOut?: number;
  /** the rule by which nodes lose interest in a rumor and stop spreading it (default: never) */
  readonly interest?: {
    /** which exchanges count toward losing interest: "feedback" counts only exchanges in which the other node already knew the rumor, and "blind" counts all exchanges (default: feedback) */
    readonly after?: "feedback" | "blind";
    /** with "counter", a node loses interest after k counted exchanges; with "coin", it loses interest with probability 1 / k after each counted exchange (default: counter) */
    readonly by?: "counter" | "coin";
    /** number of counted exchanges after which a node loses interest; with the rule "coin", this is the average number (default: 1) */
    readonly k?: number;
  };
  /** with the protocols sir, si and cascade, the probability that an active node passes the rumor to a given neighbor in a round (default: none) */
  readonly beta?: number;
  /** with the protocol sir, the probability that an active node stops permanently at the end of a round (default: 0 with si, and 1 with cascade) */
  readonly gamma?: number;
  /** with aggregate: mean, a run has converged when the spread of the values (max - min) has fallen to this fraction of the initial spread (default: 0.001) */
  readonly tolerance?: number;
  /** the order in which nodes start their exchanges in a round; the protocols sir, si and cascade are always synchronous (default: ascending) */
  readonly schedule?: "ascending" | "shuffled" | "random" | "synchronous" | "asynchronous";
  /** how to order nodes that have text labels: "file" keeps their order in the file, and "name" sorts them by name (default: file) */
  readonly orderNodes?: "file" | "name";
  /** how to handle a disconnected graph: "largest" keeps only the largest connected component (or, if you name a source node, the component that contains it); "edges" joins the components with random edges; "none" uses the graph as it is (default: "largest", or "none" if you set a round limit or use a membership protocol) */
  readonly connect?: "edges" | "largest" | "none";
  /** what the nodes start with: "values" uses the valueList of the graph, or else the node attribute "value"; "numbers" uses the numeric node ids; "random" draws random values; "source" starts a rumor that only the source nodes know (default: "values" if the graph has a valueList, otherwise "random") */
  readonly start?: "values" | "numbers" | "random" | "source";
  /** with start: source, the nodes that know the rumor first; with a broadcast or membership protocol, the nodes that publish the items. Use a list of ids or names (such as ann,bob), a selection by attribute (such as class=home), or one of the keywords "random" and "max-degree" (default: random) */
  readonly source?: number | string | readonly (number | string)[];
  /** with start: source, the number of nodes that know the rumor first; they are chosen at random unless the setting "source" names them (default: 1) */
  readonly sources?: number;
  /** with schedule: asynchronous, how often each node takes a turn (default: rate 1) */
  readonly clock?: {
    /** each node's mean number of turns per round: 1, "degree", or the name of a numeric node attribute in the graph's file */
    readonly rate: 1 | string;
  };
  /** simulate a cluster that has run for this many rounds, up to 1,000,000, before the start values appear; nodes keep one random order of turns, as with equal clocks and random phases, and those rounds have the faults of round 1 (default: none, so all nodes start when the values appear) */
  readonly runningFor?: number;
  /** simulated faults (default: none) */
  readonly faults?: {
    /** probability that a message is lost; requests and replies are lost independently */
    readonly loss?: number;
    /** nodes that stop */
    readonly crash?: {
      /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
      readonly share?: number;
      /** number of nodes affected; the nodes are drawn at random for each run */
      readonly count?: number;
      /** the affected nodes, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
      readonly where?: string;
      /** the round or time at which the nodes go down */
      readonly at?: number | string;
      /** probability that a node crashes, per round (per second in a timed simulation); an alternative to "at", which sets a fixed crash time */
      readonly rate?: number;
      /** mean number of rounds, or mean time, until a node is up again (default: never) */
      readonly recover?: number | string;
      /** nodes come back with their start value, instead of their last state (default: false) */
      readonly amnesia?: boolean;
      /** timed only: the time at which the nodes are up again; an alternative to "recover", which draws that time */
      readonly until?: number | string;
    };
    /** nodes that repeatedly leave and come back (default: all nodes are affected) */
    readonly churn?: {
      /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
      readonly share?: number;
      /** number of nodes affected; the nodes are drawn at random for each run */
      readonly count?: number;
      /** the affected nodes, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
      readonly where?: string;
      /** how long a node is up each time */
      readonly session: {
        /** mean length, in rounds or as a duration */
        readonly mean: number | string;
        /** distribution of the lengths (default: exponential) */
        readonly distribution?: "exponential" | "weibull" | "pareto";
        /** shape parameter of a Weibull distribution (at least 0.5) or of a Pareto distribution (at least 1.1) */
        readonly shape?: number;
      };
      /** how long a node is down each time */
      readonly pause: {
        /** mean length, in rounds or as a duration */
        readonly mean: number | string;
        /** distribution of the lengths (default: exponential) */
        readonly distribution?: "exponential" | "weibull" | "pareto";
        /** shape parameter of a Weibull distribution (at least 0.5) or of a Pareto distribution (at least 1.1) */
        readonly shape?: number;
      };
      /** nodes come back with their start value, instead of their last state (default: false) */
      readonly amnesia?: boolean;
    };
    /** a split of the network into the selected nodes and the others */
    readonly partition?: {
      /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
      readonly share?: number;
      /** number of nodes affected; the nodes are drawn at random for each run */
      readonly count?: number;
      /** the affected nodes, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
      readonly where?: string;
      /** the community that is cut off; requires the setting "communities: planted" */
      readonly community?: number | string;
      /** the round or time at which the links between the two sides fail */
      readonly from: number | string;
      /** the round or time at which the links work again */
      readonly until: number | string;
      /** drop only messages from the selected nodes to the others (default: false) */
      readonly oneWay?: boolean;
      /** timed only: drop only messages from the other nodes to the selected nodes */
      readonly inbound?: boolean;
      /** timed only: drop only datagrams, as if UDP were blocked */
      readonly datagrams?: boolean;
      /** timed only: the nodes on the other side of the partition, such as region=west-europe; the value "all" also cuts the selected nodes off from each other (default: all other nodes) */
      readonly peers?: string;
    };
    /** nodes that are down for a while and keep their state */
    readonly pause?: {
      /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
      readonly share?: number;
      /** number of nodes affected; the nodes are drawn at random for each run */
      readonly count?: number;
      /** the affected nodes, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
      readonly where?: string;
      /** timed only: the length of each repeated pause; set "from" and "until" to limit the period in which pauses occur */
      readonly length?: number | string;
      /** the mean time between repeated pauses, which occur at random intervals; requires "length" */
      readonly every?: number | string;
      /** the round or time at which the nodes go down */
      readonly from?: number | string;
      /** the round or time at which the nodes are up again */
      readonly until?: number | string;
    };
    /** timed only: nodes that crash and come back without their state */
    readonly restart?: {
      /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
      readonly share?: number;
      /** number of nodes affected; the nodes are drawn at random for each run */
      readonly count?: number;
      /** the affected nodes, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
      readonly where?: string;
      /** the time at which the nodes crash */
      readonly from: number | string;
      /** the time at which the nodes start again */
      readonly until: number | string;
      /** whether a node starts again with the same network address or with a new one, as a pod does (default: same) */
      readonly address?: "same" | "new";
    };
    /** timed only: overloaded nodes, which handle messages late while their timers keep running */
    readonly slow?: {
      /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
      readonly share?: number;
      /** number of nodes affected; the nodes are drawn at random for each run */
      readonly count?: number;
      /** the affected nodes, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
      readonly where?: string;
      /** how long each message waits at a slow node before it is handled */
      readonly delay: number | string;
      /** the time at which the nodes become slow (default: 0s) */
      readonly from?: number | string;
      /** the time at which the nodes stop being slow (default: never) */
      readonly until?: number | string;
    };
    /** timed only: nodes that are absent at first, and start later without knowing any peers */
    readonly join?: {
      /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
      readonly share?: number;
      /** number of nodes affected; the nodes are drawn at random for each run */
      readonly count?: number;
      /** the affected nodes, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
      readonly where?: string;
      /** the time at which the nodes start */
      readonly at: number | string;
      /** the length of time over which the start times of the nodes are evenly spread */
      readonly over?: number | string;
      /** with a membership protocol: the id or name of the node that new nodes contact in order to join (default: a random running node) */
      readonly contact?: number | string;
    };
    /** timed only: nodes that leave gracefully: they can tell their peers before they stop */
    readonly leave?: {
      /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
      readonly share?: number;
      /** number of nodes affected; the nodes are drawn at random for each run */
      readonly count?: number;
      /** the affected nodes, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
      readonly where?: string;
      /** the time at which the nodes begin to leave */
      readonly at: number | string;
      /** the time at which the nodes start again, without their state (default: never) */
      readonly until?: number | string;
      /** how long a node keeps running after it has begun to leave (default: 1s) */
      readonly grace?: number | string;
      /** whether a node starts again with the same network address or with a new one, as a pod does (default: same) */
      readonly address?: "same" | "new";
    };
    /** timed only: nodes that restart batch by batch, and lose their state (default: all nodes are affected) */
    readonly rollingRestart?: {
      /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
      readonly share?: number;
      /** number of nodes affected; the nodes are drawn at random for each run */
      readonly count?: number;
      /** the affected nodes, by id or name */
      readonly nodes?: number | string | readonly (number | string)[];
      /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
      readonly where?: string;
      /** the time at which the first batch stops, or begins to leave */
      readonly at: number | string;
      /** number of nodes that restart together, or a percentage of the affected nodes, such as 25%, which is rounded down, but to at least 1 (default: 1) */
      readonly batch?: number | string;
      /** how long each node does not run */
      readonly down?: number | string;
      /** the time from the start of one batch until the next batch stops, or begins to leave */
      readonly wait?: number | string;
      /** the longest random delay that is added to the start and to each wait; 0s gives an exact timetable (default: 1s) */
      readonly stagger?: number | string;
      /** nodes leave gracefully instead of crashing (default: false) */
      readonly leave?: boolean;
      /** how long a node keeps running after it has begun to leave (default: 1s) */
      readonly grace?: number | string;
      /** whether a node starts again with the same network address or with a new one, as a pod does (default: same) */
      readonly address?: "same" | "new";
    };
    /** timed only: further faults, which all happen in each run; each entry has one fault, and a kind of fault may occur several times */
    readonly schedule?: readonly {
      /** a burst of message loss */
      readonly loss?: {
        /** probability that a message is lost */
        readonly probability: number;
        /** the time at which the burst begins */
        readonly from: number | string;
        /** the time at which the burst ends (default: never) */
        readonly until?: number | string;
      };
      /** nodes that stop */
      readonly crash?: {
        /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
        readonly share?: number;
        /** number of nodes affected; the nodes are drawn at random for each run */
        readonly count?: number;
        /** the affected nodes, by id or name */
        readonly nodes?: number | string | readonly (number | string)[];
        /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
        readonly where?: string;
        /** the round or time at which the nodes go down */
        readonly at?: number | string;
        /** probability that a node crashes, per round (per second in a timed simulation); an alternative to "at", which sets a fixed crash time */
        readonly rate?: number;
        /** mean number of rounds, or mean time, until a node is up again (default: never) */
        readonly recover?: number | string;
        /** nodes come back with their start value, instead of their last state (default: false) */
        readonly amnesia?: boolean;
        /** timed only: the time at which the nodes are up again; an alternative to "recover", which draws that time */
        readonly until?: number | string;
      };
      /** nodes that repeatedly leave and come back (default: all nodes are affected) */
      readonly churn?: {
        /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
        readonly share?: number;
        /** number of nodes affected; the nodes are drawn at random for each run */
        readonly count?: number;
        /** the affected nodes, by id or name */
        readonly nodes?: number | string | readonly (number | string)[];
        /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
        readonly where?: string;
        /** how long a node is up each time */
        readonly session: {
          /** mean length, in rounds or as a duration */
          readonly mean: number | string;
          /** distribution of the lengths (default: exponential) */
          readonly distribution?: "exponential" | "weibull" | "pareto";
          /** shape parameter of a Weibull distribution (at least 0.5) or of a Pareto distribution (at least 1.1) */
          readonly shape?: number;
        };
        /** how long a node is down each time */
        readonly pause: {
          /** mean length, in rounds or as a duration */
          readonly mean: number | string;
          /** distribution of the lengths (default: exponential) */
          readonly distribution?: "exponential" | "weibull" | "pareto";
          /** shape parameter of a Weibull distribution (at least 0.5) or of a Pareto distribution (at least 1.1) */
          readonly shape?: number;
        };
        /** nodes come back with their start value, instead of their last state (default: false) */
        readonly amnesia?: boolean;
      };
      /** a split of the network into the selected nodes and the others */
      readonly partition?: {
        /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
        readonly share?: number;
        /** number of nodes affected; the nodes are drawn at random for each run */
        readonly count?: number;
        /** the affected nodes, by id or name */
        readonly nodes?: number | string | readonly (number | string)[];
        /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
        readonly where?: string;
        /** the community that is cut off; requires the setting "communities: planted" */
        readonly community?: number | string;
        /** the round or time at which the links between the two sides fail */
        readonly from: number | string;
        /** the round or time at which the links work again */
        readonly until: number | string;
        /** drop only messages from the selected nodes to the others (default: false) */
        readonly oneWay?: boolean;
        /** timed only: drop only messages from the other nodes to the selected nodes */
        readonly inbound?: boolean;
        /** timed only: drop only datagrams, as if UDP were blocked */
        readonly datagrams?: boolean;
        /** timed only: the nodes on the other side of the partition, such as region=west-europe; the value "all" also cuts the selected nodes off from each other (default: all other nodes) */
        readonly peers?: string;
      };
      /** nodes that are down for a while and keep their state */
      readonly pause?: {
        /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
        readonly share?: number;
        /** number of nodes affected; the nodes are drawn at random for each run */
        readonly count?: number;
        /** the affected nodes, by id or name */
        readonly nodes?: number | string | readonly (number | string)[];
        /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
        readonly where?: string;
        /** timed only: the length of each repeated pause; set "from" and "until" to limit the period in which pauses occur */
        readonly length?: number | string;
        /** the mean time between repeated pauses, which occur at random intervals; requires "length" */
        readonly every?: number | string;
        /** the round or time at which the nodes go down */
        readonly from?: number | string;
        /** the round or time at which the nodes are up again */
        readonly until?: number | string;
      };
      /** timed only: nodes that crash and come back without their state */
      readonly restart?: {
        /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
        readonly share?: number;
        /** number of nodes affected; the nodes are drawn at random for each run */
        readonly count?: number;
        /** the affected nodes, by id or name */
        readonly nodes?: number | string | readonly (number | string)[];
        /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
        readonly where?: string;
        /** the time at which the nodes crash */
        readonly from: number | string;
        /** the time at which the nodes start again */
        readonly until: number | string;
        /** whether a node starts again with the same network address or with a new one, as a pod does (default: same) */
        readonly address?: "same" | "new";
      };
      /** timed only: overloaded nodes, which handle messages late while their timers keep running */
      readonly slow?: {
        /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
        readonly share?: number;
        /** number of nodes affected; the nodes are drawn at random for each run */
        readonly count?: number;
        /** the affected nodes, by id or name */
        readonly nodes?: number | string | readonly (number | string)[];
        /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
        readonly where?: string;
        /** how long each message waits at a slow node before it is handled */
        readonly delay: number | string;
        /** the time at which the nodes become slow (default: 0s) */
        readonly from?: number | string;
        /** the time at which the nodes stop being slow (default: never) */
        readonly until?: number | string;
      };
      /** timed only: nodes that are absent at first, and start later without knowing any peers */
      readonly join?: {
        /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
        readonly share?: number;
        /** number of nodes affected; the nodes are drawn at random for each run */
        readonly count?: number;
        /** the affected nodes, by id or name */
        readonly nodes?: number | string | readonly (number | string)[];
        /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
        readonly where?: string;
        /** the time at which the nodes start */
        readonly at: number | string;
        /** the length of time over which the start times of the nodes are evenly spread */
        readonly over?: number | string;
        /** with a membership protocol: the id or name of the node that new nodes contact in order to join (default: a random running node) */
        readonly contact?: number | string;
      };
      /** timed only: nodes that leave gracefully: they can tell their peers before they stop */
      readonly leave?: {
        /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
        readonly share?: number;
        /** number of nodes affected; the nodes are drawn at random for each run */
        readonly count?: number;
        /** the affected nodes, by id or name */
        readonly nodes?: number | string | readonly (number | string)[];
        /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
        readonly where?: string;
        /** the time at which the nodes begin to leave */
        readonly at: number | string;
        /** the time at which the nodes start again, without their state (default: never) */
        readonly until?: number | string;
        /** how long a node keeps running after it has begun to leave (default: 1s) */
        readonly grace?: number | string;
        /** whether a node starts again with the same network address or with a new one, as a pod does (default: same) */
        readonly address?: "same" | "new";
      };
      /** timed only: nodes that restart batch by batch, and lose their state (default: all nodes are affected) */
      readonly rollingRestart?: {
        /** share of nodes affected, above 0 and at most 1; the nodes are drawn at random for each run */
        readonly share?: number;
        /** number of nodes affected; the nodes are drawn at random for each run */
        readonly count?: number;
        /** the affected nodes, by id or name */
        readonly nodes?: number | string | readonly (number | string)[];
        /** the affected nodes, by attribute, such as class=home or region=east-us+west-europe; != inverts the selection */
        readonly where?: string;
        /** the time at which the first batch stops, or begins to leave */
        readonly at: number | string;
        /** number of nodes that restart together, or a percentage of the affected nodes, such as 25%, which is rounded down, but to at least 1 (default: 1) */
        readonly batch?: number | string;
        /** how long each node does not run */
        readonly down?: number | string;
        /** the time from the start of one batch until the next batch stops, or begins to leave */
        readonly wait?: number | string;
        /** the longest random delay that is added to the start and to each wait; 0s gives an exact timetable (default: 1s) */
        readonly stagger?: number | string;
        /** nodes leave gracefully instead of crashing (default: false) */
        readonly leave?: boolean;
        /** how long a node keeps running after it has begun to leave (default: 1s) */
        readonly grace?: number | string;
        /** whether a node starts again with the same network address or with a new one, as a pod does (default: same) */
        readonly address?: "same" | "new";
      };
    }[];
  };
  /** when a run ends (default: when all running nodes agree) */
  readonly until?: {
    /** which nodes must agree: "up" (running nodes only) or "all" (default: "up") */
    readonly among?: "up" | "all";
    /** number of consecutive rounds for which the nodes must agree (default: 1) */
    readonly rounds?: number;
    /** end when this share of all nodes holds the final value */
    readonly coverage?: number;
    /** end after this number of rounds */
    readonly fixed?: number;
  };
  /** draw random start values and sources, and the random edges of a broadcast without a graph file, again for each run, or once for all runs (default: "run") */
  readonly redraw?: "graph" | "run";
  /** how to find the communities of the graph: "louvain" detects them with the Louvain method, and "planted" uses the communities stored with the graph (default: louvain) */
  readonly communities?: "louvain" | "planted";
  /** seed of all random numbers; the same seed gives the same runs (default: a random seed, which is saved with the results) */
  readonly seed?: number;
  /** stop a run after this many rounds, even if it has not converged (default: 10000) */
  readonly maxRounds?: number;
  /** number of decimal places to which graph measures are rounded (default: 4 for graphs with up to 1,000 nodes; no rounding for larger graphs) */
  readonly measureDecimals?: number;
  /** simulate this many nodes, without a graph file (default: the nodes of the graph) */
  readonly nodes?: number;
  /** a table of node attributes, such as "region", "latitude", "longitude", "upload" or "class". Without a graph, each row defines one node, or several nodes if the row has a value in the column "count". On the command line and in study files, give a file name; everywhere else, give the text itself, as CSV or JSON (default: none) */
  readonly nodeTable?: string;
  /** number of neighbors per node in the generated random graph; only applies to a broadcast protocol without a graph file (default: 20, or fewer in a small network) */
  readonly peers?: number;
  /** the one-way delay of a message. Use a duration such as 50ms; a range such as 10ms..150ms, to draw a delay for each pair of nodes; "edges" or "edges:NAME", to read the delay from an edge attribute; "distance", to compute the delay from the nodes' coordinates; "regions", or a subset such as "regions:east-us,west-europe", to use the built-in latencies between regions (East US, West US 2, Brazil South, West Europe, Central India, Southeast Asia, Japan East, Australia East); or a file with a table of latencies between sites (default: in a timed simulation, the latencies on the edges, or those between the locations in the node table; without these, 50ms for a broadcast or membership protocol; 0ms in live runs, and for an exchange protocol if "period" is set; otherwise the simulation has no latency and runs in rounds) */
  readonly latency?: number | string;
  /** a custom table of latencies between regions; if it is set, the latency setting defaults to "regions" (default: eight Azure regions) */
  readonly regions?: {
    /** names of the regions */
    readonly names: string | readonly (string)[];
    /** one-way latencies in milliseconds: one row per sending region, with one number per receiving region, in the same order as "names" */
    readonly ms?: number | readonly (number)[] | readonly (number | readonly (number)[])[];
    /** the latencies in microseconds, as base64-encoded unsigned 32-bit little-endian integers; stored results use this field instead of the field "ms" if there are more than 100 regions */
    readonly packed?: string;
    /** true in stored results if each node was placed in the region that has the same name as the node */
    readonly byName?: true;
  };
  /** whether the latencies in a table or an edge attribute are round-trip times, which are then halved (default: inferred from the table header, table title or attribute name; otherwise false) */
  readonly roundTrip?: boolean;
  /** the unit of the latencies in a table or an edge attribute (default: inferred from the table header, table title or attribute name; otherwise ms) */
  readonly latencyUnit?: "s" | "ms" | "us" | "ns";
  /** where to read the latencies: the name or position (starting at 1) of a table column, or the name of an edge attribute (default: the column whose name suggests a latency, a mean or a median) */
  readonly latencyColumn?: string;
  /** mean of the random extra delay added to each message (default: 0ms) */
  readonly jitter?: number | string;
  /** each node's upload bandwidth per second, such as 20Mbit; use "nodes" to read each node's bandwidth from the node attribute "upload" or "host_bandwidth_up" (default: "nodes" if the nodes have that attribute, otherwise unlimited) */
  readonly upload?: number | string;
  /** how a node shares its limited upload bandwidth: "fair" gives each peer an equal share, and "fifo" sends one message at a time (default: fair) */
  readonly uplink?: "fair" | "fifo";
  /** the largest IP packet, such as 1500B, from 68B to 64KiB: a datagram that does not fit is split into fragments, and is lost if any of them is; a datagram above 65,507 B, the limit of UDP, is refused; with "none", a datagram of any size is one packet; streams and byte counts are not affected (default: 1500B, unless the protocol has its own default) */
  readonly mtu?: number | string;
  /** the transport model for streams: "tcp" (Linux), "tcp-no-idle-restart" (the same with tcp_slow_start_after_idle=0) and "quic" (quic-go) have a congestion window, and loss affects individual segments; "retransmitted" has no window, and resends the whole message after a loss; "reliable" has no window and no random loss (default: tcp) */
  readonly streams?: "tcp" | "tcp-no-idle-restart" | "quic" | "retransmitted" | "reliable";
  /** how long a sender keeps retransmitting a message on a stream before it gives up (default: 30s for the protocols gossipsub and flood; otherwise the protocol's own default, or 10s if it has none) */
  readonly streamTimeout?: number | string;
  /** number of items that are published in a run; 0 is only allowed with a membership protocol (default: 20, or as many as fit into the duration; more if a fault begins or ends after the last item; 0 with the protocols swim and scuttlebutt) */
  readonly items?: number;
  /** the payload size of an item, or the message size of an exchange protocol (default: 200B; 8B with swim and scuttlebutt) */
  readonly itemSize?: number | string;
  /** the time between two items (default: 3s) */
  readonly itemInterval?: number | string;
  /** length of the initial period in which no items are published, no faults start and no outcomes are counted; all other times are measured from the end of this period (default: set by the protocol) */
  readonly warmUp?: number | string;
  /** the length of a run after the warm-up; a run of an exchange protocol ends earlier if all running nodes agree (default: the number of items multiplied by the item interval, plus 10s or the deadline if that is longer; a membership protocol also gets enough time to react to the last fault; an exchange protocol runs until 1000 periods after the last fault) */
  readonly duration?: number | string;
  /** adds the outcome "delivered_in_time": the share of the expected deliveries that happen within this time of the publication of their item (default: none) */
  readonly deadline?: number | string;
  /** for a program, the longest time between an event of a node and the read that finds its new items, which is the resolution of delivery times; 0ms reads after every event, which is exact but slow with many items; "end" reads only at the end and around outages, and gives no times (default: 0ms for up to 100 items and in live runs; otherwise 1ms per 10 items, but at most a twentieth of the deadline) */
  readonly readInterval?: number | string;
  /** for an exchange protocol, the time between two turns of a node (default: 200ms if "latency" is set; otherwise the simulation has no period and runs in rounds) */
  readonly period?: number | string;
  /** a named set of parameter values for a broadcast or membership protocol; run "gossip protocols" for a list (default: none) */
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
  | 'beta'
  | 'gamma'
  | 'tolerance'
  | 'orderNodes'
  | 'connect'
  | 'sources'
  | 'clock'
  | 'runningFor'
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
  | 'mtu'
  | 'streams'
  | 'streamTimeout'
  | 'items'
  | 'itemSize'
  | 'itemInterval'
  | 'warmUp'
  | 'duration'
  | 'deadline'
  | 'readInterval'
  | 'period'
  | 'preset';

/** Descriptions for views, which know channels, message kinds and metrics but no specific module. */

/**
 * A colour of the theme, which means the same in every picture: `blue` works or is right, `grey` waits, `wrong` is
 * an error, malicious or overdue, `pink` is a message, and `ink` decides. A pale hue is for a weaker or provisional
 * form of the state that has the full one. The manual's Views page has the whole table.
 */
export type Hue =
  | 'grey'
  | 'blue'
  | 'ochre'
  | 'green'
  | 'purple'
  | 'cyan'
  | 'pink'
  | 'ink'
  | 'wrong'
  | 'paleBlue'
  | 'paleOchre'
  | 'paleGrey'
  | 'paleWrong';

/** Describes a per-agent value. It is categorical if it has `categories`. */
export interface ChannelInfo {
  id: string;
  label: string;
  /** Names by index, for channels whose values are categories. */
  categories?: readonly string[];
  /** The colour of each category. By default, colours follow from the categories' names and order. */
  colours?: readonly Hue[];
  /** The categories that views treat specially, by index. By default, they follow from the categories' names. */
  meanings?: {
    /** That of leading or working agents. */
    main?: number;
    /** The lead can pass to another agent, so the network does not put the leader in its centre. */
    isElected?: boolean;
    byzantine?: number;
    /** Those of crashed agents, as in a failure detector. They stay visible after the crash. */
    down?: readonly number[];
  };
}

export interface MessageKind {
  id: string;
  label: string;
  /** The message's role, which selects its default colour. */
  glyph: 'payload' | 'request' | 'reply' | 'vote' | 'control' | 'alarm';
  /** Tells it from other kinds in the sequence diagram and in charts. In the network, messages are pink. */
  colour?: Hue;
  /** The colour stands for what the message says, such as an opinion, so the network shows it too. */
  showsValue?: boolean;
  /** The letters of its genuine and its forged version. From a Byzantine agent, it travels as a tile with one. */
  versions?: readonly [genuine: string, forged: string];
  /**
   * The id of the kind that this one answers. It is drawn as a hollow version of that kind. A `reply` without
   * a colour answers the kind listed before it by default.
   */
  replyTo?: string;
}

/** One step of an algorithm in plain words. Report it with `host.log?.followed(agent, rule)`. */
export interface AlgorithmRule {
  /** The trigger, without a full stop: "Election timer expires". */
  when: string;
  /** What the agent does, in one or two short sentences. */
  action: string;
  /** Listed only if a parameter of the module has one of these values when the run starts. */
  onlyIf?: { key: string; is: readonly (string | number | boolean)[] };
}

/**
 * The work that a time or cost says nothing about, because it failed, was turned away or is still open.
 *
 *     leavesOut: { metric: 'missed', clause: 'of requests fail or get no answer' }
 */
export interface LeftOut {
  /** The metric that holds its share in percent: an id of the same module, or a full id such as "environment.missed". */
  metric: string;
  /** That metric holds the share that was served instead. */
  isServed?: boolean;
  /** What follows the percentage that is left out, in a sentence: "of agents are never reached". */
  clause: string;
  /** While this other `metric` is above 0, the value is only a lower bound. The `reason` follows "because". */
  lowerBound?: { metric: string; reason: string };
}

export interface MetricInfo {
  /** Unique within its module. In a run it is prefixed with the layer's path: "faults.0.crashes", "world.sent". */
  id: string;
  label: string;
  /** A label of one or two words, if `label` is longer. */
  short?: string;
  /** Charts with the same quantity and unit share the range of their y-axis. Default: the label. */
  quantity?: string;
  unit: string;
  /** One sentence that defines it, with its formula where it has one. */
  help: string;
  /** Which direction is better, if either is. */
  better?: 'more' | 'less';
  /** Marks a duration, or something spent, such as money, tokens or messages. A lead is then Faster or Cheaper, not Better. */
  kind?: 'time' | 'cost';
  /**
   * For any value that lost work can flatter, such as a latency. A design that serves clearly less than its rival
   * never wins on it, and no trend is read across clearly different shares.
   */
  leavesOut?: LeftOut;
  /** For a total, such as of messages, that is true as it stands, but that also falls when this work is not done. */
  fallsWith?: LeftOut;
  /** Marks a percentage of the work, which a time or a cost of the same runs then covers or leaves out. */
  shareOfWork?: 'served' | 'unserved';
  /** Plotted by default. */
  primary?: boolean;
  /** Its chart is headed as a learning curve, although the scenario has no learner. */
  isLearningCurve?: boolean;
  /** Marks a counter of episodes or rounds, which charts offer as an x-axis. */
  axis?: 'episode' | 'round';
  /** What the counter counts, in the singular, if `axis` is not the word for it. */
  axisNoun?: string;
  /** Marks a running total, which charts can also show as a rate. */
  cumulative?: boolean;
  /** Marks a count that runs until a goal is reached. It is set for a metric that has `isStillCounting`. */
  countsToGoal?: boolean;
  /**
   * Marks a mean or rate since time 0 that has no trailing window, as when its numerator lags its denominator.
   * Charts label it "since start".
   */
  sinceStartOnly?: boolean;
  /** Marks a percentage in which overdue work counts as missed only until it is served. Charts keep it within 0 to 100. */
  countsOverdue?: boolean;
  /** For a metric that keeps a window of its own: what charts call it, such as "last 100 tasks". */
  period?: string;
  /** The full id of the metric that holds its highest value so far, which charts then mark. */
  peakMetric?: string;
  /** The id of the channel that holds each agent's own value, in the same unit. A selected agent's joins the chart. */
  channel?: string;
  /** Marks the best result of a search so far. It drops when the search starts again, and may then recover. */
  isSearchBound?: boolean;
}

/** A broken invariant, as a module gave it to `host.violate`. */
export interface Violation {
  invariant: string;
  text: string;
}

/** An event marked on the timeline. */
export interface Note {
  time: number;
  /** 'crash', 'elected', 'informed all', 'violation' …: groups marks by colour. */
  kind: string;
  text: string;
  agent?: number;
  tone: 'neutral' | 'good' | 'bad' | 'command';
  /** The name of a period that starts here and lasts until the next note of this kind. */
  period?: string;
  violation?: Violation;
}

export interface Verdict {
  state: 'running' | 'converged' | 'agreed' | 'diverged' | 'stalled' | 'violated' | 'done' | 'failed';
  /** One sentence that gives the reason. */
  text: string;
  time: number;
  violation?: Violation;
}

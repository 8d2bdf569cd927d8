import type { Value } from '../../engine/contract/params.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import type { DesignLabel, MetricLabel, Sweep } from '../../analysis/studies/sweep/sweep.ts';

/** Scenario values by path: `{ 'architecture.id': 'single' }`. */
export type Patch = Readonly<Record<string, Value>>;

/** What names a question, and the words by which Search finds it. */
export interface QuestionEntry {
  /** Appears in links and on the command line. */
  id: string;
  title: string;
  /** Names the algorithms compared. Always shown with the title. */
  subtitle: string;
  /** Extra search terms, separated by commas. */
  keywords: string;
}

export interface Design extends DesignLabel {
  patch: Patch;
  /** The name that its run has in stored documents of earlier releases. */
  formerLabel?: string;
  /** The id of the question's metric in this design, if it differs. */
  metric?: string;
}

export interface ParameterOption {
  value: Value;
  label: string;
  /** What this value does to the baseline. In the headline, it follows "one agent". */
  caveat?: string;
  /** Values that must change along with this one to keep the comparison fair, by design id. */
  patches?: Readonly<Record<string, Patch>>;
}

/** A parameter with a few preset values. Its default is the value in the question's scenario. */
export interface Parameter {
  /** The URL key. */
  id: string;
  path: string;
  label: string;
  options: readonly ParameterOption[];
  /** The order of a slider's stops, if not ascending. `zeroLast` is for a 0 that means no limit. */
  order?: 'descending' | 'zeroLast';
  /** No longer offered, but still accepted in links. */
  formerOptions?: readonly ParameterOption[];
}

export interface GuessPrompt {
  /** The reader guesses the best design, the metric's value, or the axis value that the headline names. */
  kind: 'design' | 'value' | 'axis';
  prompt: string;
  /** The axis value that the guess is about. */
  at: number;
  /** The design that the guess is about. Absent: the first. */
  design?: string;
  /** The design that a link selects if it names none. Absent: the first. */
  known?: string;
  /** The range of a value guess. Absent: 0 to 100. */
  range?: readonly [number, number];
}

/** How a single run is shown. */
export interface RunSettings {
  /** Simulated seconds per second of playback. */
  pace: number;
  /** Simulated seconds shown. Absent: as long as a measured run. */
  seconds?: number;
  /** Applies only to the run shown, such as three commands instead of ten. */
  patch?: Patch;
  /** The metric plotted against time. Absent: the question's metric, since the start. */
  chart?: string;
  /** The seeds behind the live figures, where one run has too few samples for a mean. */
  seeds?: number;
  /** The simulated second from which to play, so as to skip a warm-up. */
  start?: number;
  /** Replace the picture and the panel of the most similar example, where those do not suit all designs. */
  view?: 'network' | 'environment' | 'sequence';
  panel?: string;
  /** The channel that colours the nodes. */
  colour?: string;
}

/** A guided experiment, as plain data. Its texts describe the setup; results are generated from measurements. */
export interface Question extends QuestionEntry, Sweep {
  /** The setup, true for every parameter value. */
  description: string;
  /** The mechanism, and every difference between the designs that their labels do not state. */
  notes: string;
  scenario: Scenario;
  designs: readonly Design[];
  baselines?: readonly Design[];
  /** The last one gives the rows of the Map by default. */
  parameters: readonly Parameter[];
  /** Secondary metrics that explain the result. */
  details: readonly MetricLabel[];
  /** Id of a parameter that is stated with the headline where its control is hidden. */
  condition?: string;
  guess: GuessPrompt;
  /** The axis value in links that give none, and before a guess that its own would give away. Absent: `axis.baselineAt`, or `guess.at`. */
  startAt?: number;
  run: RunSettings;
  /** Simulated seconds of a measured run. Absent: until it ends. */
  seconds?: number;
  seeds: number;
  /** Id of a design that the reader added from the catalog. */
  addedDesign?: string;
  /** For the advisor's question, its inputs as the `task` key of a link holds them. It has no precomputed answers. */
  task?: string;
}

/** Selects one scenario of a question. */
export interface Setting {
  at: number;
  design: string;
  /** Values of the question's parameters, by id. */
  values: Readonly<Record<string, Value>>;
  /** Any other changes to the scenario. */
  changes?: Patch;
}

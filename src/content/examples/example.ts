import type { PlaygroundDocument } from '../documents/document.ts';
import type { Value } from '../../engine/contract/params.ts';
import type { SingleFamily } from '../../engine/contract/scenario.ts';
import type { LiveCommand } from '../../engine/contract/session.ts';
import type { Answer, Reading } from './answer.ts';

/** What an example's Try button does. */
export interface TryAction {
  /** Restarts the run with these values, by parameter path. */
  set?: Readonly<Record<string, Value>>;
  /** Crashes agents in the running simulation: by number, or the one in the latest event of a kind. */
  crash?: readonly number[] | { latest: string };
  /** Skips to this simulated second, if the run is not there yet, so that the effect shows soon. */
  from?: number;
  /** The kind of event at which playback then pauses with a callout. */
  pauseAt?: string;
  /** What the change leads to at the example's own settings. It follows "so that". */
  effect?: string;
}

/** A live on-or-off parameter under a plain name. */
export interface ExampleSwitch {
  label: string;
  path: string;
  /** The parameter's value while the switch is on. Default: true. */
  on?: boolean;
  /** The tooltip. */
  help: string;
  /** What happens while it is on, as a clause of the answer. */
  effect: string;
  /** Applied whenever it is switched on during a run. */
  action?: LiveCommand;
}

export interface Obstacle extends ExampleSwitch {
  remedy: ExampleSwitch;
}

/** A parameter whose few options are shown side by side, and get a scaling curve each. */
export interface Alternatives {
  label: string;
  path: string;
  /** The labels, by value. */
  options: Readonly<Record<string, string>>;
}

/** A run's present value of a parameter, by its path. Undefined if the run has no such parameter. */
export type ReadSetting = Reading['setting'];

/** In the order of the Examples page. `gallery/chapters.ts` has their titles and findings. */
export const chapterIds = [
  'teams',
  'architecture',
  'communication',
  'learning',
  'heterogeneity',
  'robustness',
  'industries',
] as const;
export type ChapterId = (typeof chapterIds)[number];

/** An example's place on the Examples page. */
interface Listing {
  /** Without a chapter, it leads the page. */
  chapter?: ChapterId;
  /** Its position among the chapter's four cards, from 1. */
  card?: number;
  /** Without a card, its position under More, from 1. Default: last. */
  more?: number;
  /** The id of the lesson that teaches it. */
  lesson: string;
}

/** A ready-made Playground scenario. */
export interface Example {
  /** Appears in links and on the command line. If a question has the same id, the bare id means the question. */
  id: string;
  listing: Listing;
  title: string;
  /** The heading in the Playground, and the title of its card. */
  question: string;
  /** Sets the scene in plain words. It claims no result, so it still holds after a parameter has changed. */
  description: string;
  /** The finding with the settings as they ship, for the gallery. */
  summary: string;
  /** Answers `question` at the user's settings. */
  answer: Answer;
  /** One thing to try, shown after "Try:". */
  suggestion: string;
  /** Makes the suggestion a button. */
  action?: TryAction;
  /** The full id of the metric in each pane's large number. Default: that of the first chart. */
  mainFigure?: string;
  /** Full ids of metrics that each pane of the Compare view states under its large number. */
  figures?: readonly string[];
  /** How each compared run works, in a few words, by its label. It is shown under the name. */
  runNotes?: Readonly<Record<string, string>>;
  /**
   * Names a compared run from its settings, where a name says something about their values. Without a name from
   * here, a run keeps its own until a setting changes that sets it apart and is not a main slider.
   */
  nameRun?(setting: ReadSetting, others: readonly ReadSetting[]): string | undefined;
  /** The one module menu that is shown with the sliders. */
  menu?: SingleFamily;
  /** The architectures that its text holds for. Choosing one of them keeps the example and its other runs. */
  designs?: readonly string[];
  /** Paths of parameters that join the sliders while their condition holds, such as those of a custom preset. */
  conditionalControls?: readonly string[];
  /** By path, the ends of a main slider within which the example makes sense. A typed value may go beyond them. */
  sliderRanges?: Readonly<Record<string, readonly [min: number, max: number]>>;
  alternatives?: Alternatives;
  /** Pairs of switches under the sliders. Try then leads through them. */
  obstacles?: readonly Obstacle[];
  /** The path of the live text parameter that holds a picture which the user can draw. */
  drawing?: string;
  /** A large figure beside the picture, "41 of 46 …", from the full ids of two metrics. */
  tally?: { count: string; of: string; text: string };
  /** In the Playground it never stops: at its duration it replays if it is untouched, and otherwise plays on. */
  isEndless?: boolean;
  /** The simulated second at which it opens with reduced motion. */
  stillAt?: number;
  /** The simulated second at which it holds and replays if it is untouched. Default: the end of the run or timeline. */
  replayAt?: number;
  /** From this simulated second on, a main slider would show too little, so it replays the run with its new value. */
  slidersReplayFrom?: number;
  /** Where that replay starts, just before the event. Default: `view.start`. */
  slidersResumeAt?: number;
  /** Offers to import the user's own evaluation. */
  offersEvaluation?: boolean;
  /** Its picture already shows the run over time, so only a scaling curve accompanies it. */
  hidesLiveChart?: boolean;
  /** Adds a line to a single run's chart: the percentage of the graph's hubs whose value in a channel is not 0. */
  hubLine?: { chart: string; channel: string };
  /**
   * Offers the opening picture as Live, and the Environment view as Summary. Where both are panels of that view, this
   * names the summary's.
   */
  summaryView?: { panel?: string };
  /** Opens with the Rules panel. */
  opensRules?: boolean;
  /** Shows what the agents store in a small view beside the network. */
  showsState?: boolean;
  /** Extra search terms, separated by commas. */
  keywords: string;
  document: PlaygroundDocument;
}

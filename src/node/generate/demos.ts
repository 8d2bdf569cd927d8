/** The catalog, its modules' demos, and the times at which the page would show a document. */
import { initialHorizon, learningPace } from '../../document/presentation.ts';
import type { PlaygroundDocument } from '../../content/schema/document.ts';
import { timeAfter } from '../../document/links/pacing.ts';
import { demoFamilies } from '../../engine/contract/demo.ts';
import { atOnce } from '../../engine/contract/resumable.ts';
import { describe } from '../../engine/describe.ts';
import { Recorder } from '../../engine/kernel/recording/recorder.ts';
import { partsOf } from '../../engine/open.ts';

/** Seconds of playback within which a demo must show something. */
export const WATCHED_SECONDS = 5;

export const catalog = describe();

export const demoModules = demoFamilies.flatMap((family) =>
  catalog
    .filter((section) => section.family === family)
    .flatMap(({ parts }) => parts.map(({ id, demo }) => ({ family, id, demo, name: `${family}.${id}` }))),
);

/** The modules that these ids, families or topics name, or all of them for none. */
export function selectModules(names: readonly string[]): typeof demoModules {
  const isNamed = ({ family, id, name, demo }: (typeof demoModules)[number], wanted: string): boolean =>
    [family, id, name, demo?.topic].includes(wanted);
  const unknown = names.find((wanted) => !demoModules.some((module) => isNamed(module, wanted)));
  if (unknown !== undefined)
    throw new RangeError(
      `module: "${unknown}"; expected an id, a topic or one of ${demoFamilies.join(', ')}`,
    );
  return demoModules.filter(
    (module) => names.length === 0 || names.some((wanted) => isNamed(module, wanted)),
  );
}

export function startRecorder({ scenario, commands }: PlaygroundDocument): Recorder {
  return new Recorder(partsOf(scenario), commands);
}

/** The length of a document's time axis, and the simulated second that playback reaches after some seconds. */
export function timesOf(
  document: PlaygroundDocument,
  seconds = WATCHED_SECONDS,
): { time: number; horizon: number } {
  const { view } = document;
  const { scenario, pace: ownPace = 1 } = atOnce(startRecorder(document).describe());
  const pace = view.pace ?? learningPace(catalog, scenario ?? document.scenario) ?? ownPace;
  const horizon = initialHorizon(view, pace);
  return { time: Math.min(timeAfter({ ...view, pace }, seconds), horizon), horizon };
}

/** The seconds over which the page measures a document: its own duration, or else its time axis. */
export const durationOf = (document: PlaygroundDocument): number =>
  document.view.duration ?? timesOf(document).horizon;

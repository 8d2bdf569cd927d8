/** The note that names the cause of a run's result, from its settings and metrics at the instant on screen. */
import type { PlaygroundDocument } from '../../content/schema/document.ts';
import { exampleOf } from '../../document/links/exampleLink.ts';
import type { CauseNote, LiveRun } from '../../content/examples/example.ts';
import { runsOf } from '../../document/designs.ts';
import { changesBeyondControls } from '../../document/differences.ts';
import { settingsOf } from '../../document/givenLabels.ts';
import { type Catalog, withLiveValues } from '../../document/parameters.ts';
import type { Scores } from '../scores.ts';
import type { Snapshot } from './snapshot.ts';

/** Whether the example has notes, and the run is one of its own, changed by no more than its controls. */
export function hasKnownCause(catalog: Catalog, document: PlaygroundDocument, run: number): boolean {
  const example = exampleOf(document);
  const spec = runsOf(document).at(run);
  if (!example?.cause || !spec) return false;
  const settings = withLiveValues(spec.scenario, spec.commands);
  return runsOf(example.document).some(
    ({ scenario }) =>
      changesBeyondControls(catalog, { ...example.document, scenario }, settings).length === 0,
  );
}

/** For a run that `hasKnownCause`. After a rewind, later changes do not count. */
export function nameCause(
  catalog: Catalog,
  snapshot: Pick<Snapshot, 'document' | 'time' | 'read'>,
  run: number,
  scores?: Scores,
): CauseNote | undefined {
  const runs = runsOf(snapshot.document).map(
    ({ scenario, commands }, index): LiveRun => ({
      setting: settingsOf(catalog, {
        scenario,
        commands: commands.filter(({ time }) => time <= snapshot.time),
      }),
      value: (metric) => snapshot.read(index, metric).value,
      result: (metric) => (scores?.metric === metric ? (scores.runs.at(index)?.mean ?? NaN) : NaN),
    }),
  );
  if (runs[run].value('world.alive') === 0) return { text: 'Every agent has crashed', isBad: true };
  return exampleOf(snapshot.document)?.cause?.(runs[run], runs.toSpliced(run, 1));
}

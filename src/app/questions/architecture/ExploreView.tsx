import type { ReactNode } from 'react';
import {
  architectureDocument,
  type ArchitectureState,
  profileOf,
  SUCCESS_RANGE,
} from '../../../content/documents/architectureLink.ts';
import { encodeLink } from '../../../content/documents/link.ts';
import { compareDesigns, type Result } from '../../../analysis/studies/sweep/comparison.ts';
import { describeSeeds } from '../../../analysis/studies/sweep/summary.ts';
import {
  architectureSweep,
  type BaselineId,
  type DesignId,
  type MapResults,
} from '../../../content/questions/architecture/comparison.ts';
import storedMap from '../../../content/questions/architecture/map.json';
import { architectureLabels, type TeamId, teamIds } from '../../../content/questions/architecture/paper.ts';
import { architectureStudy } from './store/study.ts';
import { formatNumber, formatPercent } from '../../common/format.ts';
import { Slider } from '../../common/controls/Slider.tsx';
import { ReportTable } from '../../evidence/ReportTable.tsx';
import { Picker } from '../../common/controls/Picker.tsx';
import { SweepMap } from '../../views/sweep/SweepMap.tsx';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { describePair } from './verdict.ts';

/** Precomputed results, with one row for each single-agent success rate. */
const mapRows: readonly MapResults[] = storedMap;

const baselines: { value: BaselineId; label: string }[] = [
  { value: 'single', label: 'One agent, one pass' },
  { value: 'retrying', label: 'One agent, team’s budget' },
];

export interface ExploreViewProps {
  state: ArchitectureState;
  onChange: (changes: Partial<ArchitectureState>) => void;
}

/** The team that the map and the verdict compare with the baseline. */
export const teamOf = ({ design }: ArchitectureState): TeamId =>
  teamIds.find((id) => id === design) ?? 'centralized';

const playgroundHref = (state: ArchitectureState, design: DesignId): string =>
  `#${encodeLink(architectureDocument(profileOf(state), design, state.baseline))}`;

/** One architecture's row of the table. `result` is absent until it has been simulated. */
function formatCells(result?: Result): string[] {
  const mean = (metric: string): number => result?.sample.means[metric] ?? Number.NaN;
  return [
    result ? `${formatPercent(result.mean)} ± ${result.half.toFixed(1)}` : '–',
    formatPercent(mean('architecture.overlooked'), 1),
    formatPercent(mean('architecture.stateLost'), 1),
    formatPercent(mean('architecture.onErrors'), 1),
    formatNumber(mean('environment.tokens')),
  ];
}

/** Simulates every architecture at the chosen point, and shows a verdict on the chosen team above a table of all. */
function SimulatedTask({ state, children }: { state: ArchitectureState; children: ReactNode }): ReactNode {
  const profile = profileOf(state);
  const [{ samples, progress, error }] = useMeasurements([
    architectureStudy(profile, state.baseline),
  ]).results;
  const sweep = architectureSweep([...teamIds, state.baseline], [state.parallel]);
  const comparison = compareDesigns(sweep, samples);
  const [{ results }] = comparison.columns;
  const teamAgainstBaseline = architectureSweep([teamOf(state), state.baseline], [state.parallel]);
  const [{ verdict }] = compareDesigns(teamAgainstBaseline, samples).columns;
  const rows = sweep.designs.map(({ id, label }) => ({
    key: id,
    header: <a href={playgroundHref(state, id as DesignId)}>{label}</a>,
    cells: formatCells(results.find(({ design }) => design.id === id)),
  }));
  const answer =
    progress === 1 && verdict ? `In this model, ${describePair(sweep.metric, verdict)}` : 'Simulating…';
  return (
    <>
      <output className="playground-label">{error ?? answer}</output>
      {children}
      <ReportTable
        caption="All architectures on this task"
        headers={[
          'Architecture',
          'Task success',
          'Overlooked steps',
          'Steps with lost state',
          'Propagated errors',
          'Tokens per task',
        ]}
        rows={rows}
      />
      <p className="report-note">
        {describeSeeds(comparison)} A task has 5 steps and a final merge, so 80% and 100% decomposability give
        the same task graph. With tests, Hybrid and Centralized are identical. Without, the model favours
        Hybrid more than the measurements do.
      </p>
    </>
  );
}

export function TeamPicker({ state, onChange }: ExploreViewProps): ReactNode {
  return (
    <Picker
      label="Team"
      value={teamOf(state)}
      options={teamIds.map((id) => ({ value: id, label: architectureLabels[id] }))}
      onChange={(design) => onChange({ design })}
    />
  );
}

export function ExploreControls({ state, onChange }: ExploreViewProps): ReactNode {
  return (
    <div className="playground-panel">
      <Slider
        label="Decomposability"
        help="Share of steps that are parallel subtasks. The rest must be done in sequence."
        percent
        commitOnRelease
        min={0}
        max={1}
        step={0.2}
        value={state.parallel}
        onChange={(parallel) => onChange({ parallel })}
      />
      <Slider
        label="Single-agent success"
        help="Share of tasks that one agent solves in one pass. It sets the task difficulty."
        percent
        commitOnRelease
        {...SUCCESS_RANGE}
        step={0.05}
        value={state.success}
        onChange={(success) => onChange({ success })}
      />
      <TeamPicker {...{ state, onChange }} />
      <Picker
        label="Baseline"
        value={state.baseline}
        options={baselines}
        onChange={(baseline) => onChange({ baseline })}
      />
      <a className="button" href={playgroundHref(state, teamOf(state))}>
        Open in Playground
      </a>
    </div>
  );
}

/** Simulates any combination of decomposability and single-agent success, above a map over both. */
export function ExploreView({ state, onChange }: ExploreViewProps): ReactNode {
  const sweep = architectureSweep([teamOf(state), state.baseline]);
  return (
    <SimulatedTask state={state}>
      <div className="report-figure">
        <SweepMap
          rowLabel="Single-agent success"
          rows={mapRows.map(({ singleSuccess, samples }) => ({
            label: formatPercent(100 * singleSuccess),
            comparison: compareDesigns(sweep, samples),
          }))}
          selected={{
            row: mapRows.findIndex(({ singleSuccess }) => singleSuccess === state.success),
            at: state.parallel,
          }}
          onSelect={({ row, at }) => onChange({ parallel: at, success: mapRows[row].singleSuccess })}
        />
      </div>
    </SimulatedTask>
  );
}

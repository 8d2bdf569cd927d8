import { type ReactNode, use } from 'react';
import { changeTimes } from '../../../../findings/runs/lines.ts';
import { withoutRates } from '../../../views/stage/draw/figures.ts';
import type { StageRun } from '../../../views/stage/stageRun.ts';
import { StageView } from '../../../views/stage/StageView.tsx';
import { RunHeading } from '../RunHeading.tsx';
import {
  CurveFirstContext,
  useCaption,
  useCharts,
  useController,
  useRunNotes,
  usePlayground,
  useRunLabels,
} from '../../context.ts';
import { useHeadlineMetric } from '../../headline/useHeadlineMetric.ts';
import { useScores } from '../../headline/useScores.ts';
import { useSnapshot } from '../../headline/useSnapshot.ts';
import { hasStage } from '../../../../document/presentation.ts';
import { useLiveRuns } from '../../useLiveRuns.ts';
import { useSource } from '../../source.ts';
import { teamOf } from '../../../../engine/contract/replay.ts';
import { readFigures } from './figures.ts';
import { countsTasks } from './outcomes.ts';
import { useShows } from '../../host.ts';
import '../header.css';
import './stage.css';

interface StageProps {
  /** The runs that get a row, starting with 0. Default: the current run alone. */
  panes?: readonly number[];
  /** The only one of them to draw, where there is no room for all. */
  shown?: number;
  editable: boolean;
  toolbarTarget: HTMLElement | null;
}

/**
 * Connects the stage, the animated picture of teams at work, to the Playground's runs. The figures are those of its
 * headline and its first charts.
 */
export function Stage({ panes, shown, editable, toolbarTarget }: StageProps): ReactNode {
  const { clock, select } = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const selection = usePlayground('selection');
  const snapshot = useSnapshot();
  const labels = useRunLabels();
  const charts = useCharts();
  const headlineMetric = useHeadlineMetric();
  const metrics = headlineMetric ? [...new Set([headlineMetric, ...charts])] : charts;
  const hidesRiver = !useShows('river');
  const { measured } = useSource();
  const runNotes = useRunNotes();
  const deciding = document.display?.figures ?? [];
  const scores = useScores();
  // Without a curve, as in many lessons, nothing else on the page says what a team costs.
  const showsCost = !use(CurveFirstContext) || deciding.includes(metrics[1]);
  const pinned = panes ? document.pinned : [];
  const scenarios = [document, ...pinned].map(({ scenario }) => scenario);
  const designs = catalog.find(({ family }) => family === 'architecture')?.parts ?? [];
  const hasRunNames = document.pinned.length > 0 || Boolean(document.name ?? document.label);

  const rows = panes ?? [0];
  const live = useLiveRuns(rows);
  const runs = rows.map((run): StageRun => {
    const scenario = scenarios[run];
    const { session, error } = live[run] ?? {};
    const design = designs.find(({ id }) => id === scenario.architecture?.id);
    const comparesDesigns = scenarios.some((other) => other.architecture?.id !== design?.id);
    const name = design && !hasRunNames ? design.label : labels[run];
    const agents = session?.data.n ?? scenario.agents;
    const isStaged = hasStage(catalog, scenario);
    const designName = comparesDesigns && design && !name.includes(design.label) ? design.label : '';
    const note = [designName, runNotes[run]].filter(Boolean).join('; ') || undefined;
    return {
      run,
      note,
      name,
      agents,
      source: isStaged ? session : undefined,
      problem: error ?? (isStaged ? undefined : 'Only the built-in teams can be shown on the stage'),
      heading: <RunHeading {...{ run, name, note, editable }} />,
      selected: selection?.kind === 'agent' && (selection.run ?? 0) === run ? selection.agent : undefined,
      readFigures(replays, flows) {
        if (!snapshot) return { branches: [], hidesRates: measured !== undefined };
        const wholeTeams = replays.map((task) => task && teamOf(task));
        const teams = scenarios.map((_, one) => ({
          team: wholeTeams[rows.indexOf(one)],
          groups: flows[rows.indexOf(one)]?.groups,
        }));
        const figures = readFigures(snapshot, run, { metrics, teams, scores, showsCost });
        if (measured) return withoutRates(figures);
        return hidesRiver ? { ...figures, branches: [] } : figures;
      },
    };
  });

  return (
    <StageView
      {...{ clock, runs, toolbarTarget }}
      shownRow={shown === undefined ? undefined : rows.indexOf(shown)}
      caption={useCaption()}
      offersFlow={!hidesRiver && countsTasks(charts[0])}
      changes={changeTimes(document)}
      onSelectAgent={(agent, row) => select({ kind: 'agent', agent, run: rows[row] })}
    />
  );
}

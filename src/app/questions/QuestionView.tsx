import { X } from 'lucide-react';
import { type ReactNode, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { compareDesigns, type Comparison } from '../../analysis/studies/sweep/comparison.ts';
import type { QuestionView as ViewName } from '../../content/documents/questionLink.ts';
import { describeSeeds } from '../../analysis/studies/sweep/summary.ts';
import { narrowQuestion, questionHeadline } from '../../content/questions/answers.ts';
import type { Question } from '../../content/questions/question.ts';
import { interactiveStudy } from '../../content/questions/study.ts';
import { Dialog } from '../common/Dialog.tsx';
import { Lazy } from '../common/Lazy.tsx';
import { QuestionContext, useQuestion } from './context.ts';
import { hasChanges } from './store/changes.ts';
import { askAt } from './store/guesses.ts';
import { openLink } from './store/openLink.ts';
import type { Measured } from './store/panes.ts';
import type { RunScope } from './store/runSync.ts';
import { presentingStore } from '../common/store/presentation.ts';
import { Caveat, CaveatContext } from '../evidence/Caveat.tsx';
import { WithTerms } from '../help/WithTerms.tsx';
import { SlideLegend, SlideLegendScope } from '../playground/present/SlideLegend.tsx';
import { RunStatus } from '../playground/RunStatus.tsx';
import { SweepStatus } from '../views/sweep/SweepStatus.tsx';
import { useAsync } from '../common/useAsync.ts';
import { useSlots } from '../common/useSlots.ts';
import { emptyViewMenu, ViewMenuContext } from '../common/ViewMenuItems.tsx';
import { useMeasurements } from '../views/sweep/useMeasurements.ts';
import { Answer } from './Answer.tsx';
import { ExampleLog, LogPlayback } from './ExampleLog.tsx';
import { FaultMenu } from './FaultMenu.tsx';
import { GuessPanel } from './GuessPanel.tsx';
import { QuestionCurve } from './QuestionCurve.tsx';
import { Finding, Method, QuestionFrame, useIsNarrow } from './QuestionFrame.tsx';
import { useOwnPageId } from './QuestionLinks.tsx';
import { QuestionMap } from './QuestionMap.tsx';
import { PlaygroundScope, RunCard, RunCharts, RunNote, RunPanes, RunPlayback } from './RunStage.tsx';
import { Sidebar } from './Sidebar.tsx';
import { Toolbar } from './Toolbar.tsx';
import { useRuns } from './useRuns.ts';

const allViews: readonly ViewName[] = ['run', 'curve', 'map'];

const dialogs = [
  { panel: 'data', title: 'Data table', load: async () => (await import('./DataTable.tsx')).DataTable },
  {
    panel: 'remedies',
    title: 'What would help?',
    load: async () => (await import('./Mitigations.tsx')).Mitigations,
  },
  { panel: 'evidence', title: 'Validation', load: async () => (await import('./Validation.tsx')).Validation },
];

function QuestionDialogs({ comparison }: { comparison: Comparison }): ReactNode {
  const [{ panel }, model] = useQuestion();
  const dialog = dialogs.find((one) => one.panel === panel);
  return (
    dialog && (
      <Dialog key={panel} title={dialog.title} size="large" onClose={() => model.update({ panel: null })}>
        <div className="question-dialog">
          <Lazy load={dialog.load} props={{ comparison }} />
        </div>
      </Dialog>
    )
  );
}

export interface QuestionViewProps {
  /** A question link. A bare id starts with the guess. */
  link: string;
  /** The id of the one design that the Curve and the headline cover. Default: all. */
  design?: string;
  /** The tabs to offer. Default: all. */
  views?: readonly ViewName[];
  /** The controls to show, by scenario path or parameter id, and "design". Default: all, with notes and dialogs. */
  controls?: readonly string[];
  /** Set to false where a presentation owns the keyboard. */
  shortcuts?: boolean;
  /** Rendered once the question is open; may call `useQuestion`. */
  children?: ReactNode;
}

function Notice(): ReactNode {
  const [{ notice }, model] = useQuestion();
  if (!notice) return null;
  return (
    <p className="question-notice" role="alert">
      {notice}
      <button
        type="button"
        className="icon-button"
        aria-label="Dismiss"
        onClick={() => model.update({ notice: '' })}
      >
        <X />
      </button>
    </p>
  );
}

const noCaveat = { isVisible: false };

/** Questions on consensus and crashes borrow the team model's workers, but claim nothing about LLMs. */
function LiveStatus(): ReactNode {
  const [{ question }] = useQuestion();
  const status = <RunStatus hasCharts={false} />;
  const borrowsTeams = question.topic === 'Consensus and replication' || question.topic === 'Fault tolerance';
  return borrowsTeams ? <CaveatContext value={noCaveat}>{status}</CaveatContext> : status;
}

function QuestionMethod({ plotted, headline }: Results): ReactNode {
  const [{ question }] = useQuestion();
  return (
    <Method>
      <p>
        <WithTerms text={`${question.subtitle}. ${question.description}`} />
      </p>
      <h3>Result</h3>
      <p>
        {headline?.details} {describeSeeds(plotted)}
      </p>
      <h3>Explanation and assumptions</h3>
      <p>
        <WithTerms text={question.notes} />
      </p>
    </Method>
  );
}

interface Results {
  measuring: ReturnType<typeof useMeasurements>;
  /** Of all designs. */
  comparison: Comparison;
  /** Of the designs that the Curve shows. */
  plotted: Comparison;
  /** Null until the reader has guessed and every point is measured. */
  headline: ReturnType<typeof questionHeadline> | null;
  /** Absent until the reader has guessed. */
  measured?: Measured;
}

/** Measures the question at its present setting. With a `design`, the Curve and the headline cover only that one. */
function useResults(design: string | undefined): Results {
  const [{ question, setting, catalog, isRevealed }] = useQuestion();
  const measuring = useMeasurements([interactiveStudy(question, setting, catalog)]);
  const [{ samples }] = measuring.results;
  const comparison = useMemo(() => compareDesigns(question, samples), [question, samples]);
  const narrowed = useMemo(() => (design ? narrowQuestion(question, design) : question), [question, design]);
  const plotted = useMemo(
    () => (design ? compareDesigns(narrowed, samples) : comparison),
    [design, narrowed, samples, comparison],
  );
  // A lesson's text relies on the point that was asked about.
  const at = useOwnPageId() === null ? question.guess.at : setting.at;
  const headline =
    isRevealed && measuring.progress === 1
      ? questionHeadline(askAt(narrowed, at), plotted, setting.design)
      : null;
  // The last sentence and its means stay, dimmed, while those of a new setting are measured.
  const [last, setLast] = useState({ headline: { answer: '' }, comparison });
  if (headline && (headline.answer !== last.headline.answer || comparison !== last.comparison))
    setLast({ headline, comparison });
  const isStale = !headline;
  const measured = useMemo(() => {
    const { results = [] } = last.comparison.columns.find((column) => column.at === setting.at) ?? {};
    return isRevealed ? { headline: last.headline, results, isStale } : undefined;
  }, [last, setting.at, isRevealed, isStale]);
  return { measuring, comparison, plotted, headline, measured };
}

interface Playback {
  /** The designs that are simulated and played, or null for none. */
  scope: RunScope | null;
  /** The name of a recorded log that is played in place of a simulation. */
  log?: string;
}

/** The Run tab plays all designs. Beside the Curve, the question's log plays if it has one, or else the selected design. */
function choosePlayback({ run }: Question, view: ViewName, hasRunBesideCurve: boolean): Playback {
  if (view === 'run') return { scope: 'all' };
  if (view !== 'curve' || !hasRunBesideCurve) return { scope: null };
  return run.recording ? { scope: null, log: run.recording } : { scope: 'selected' };
}

/** The heading, the stage with runs or results, and the controls. The answer is hidden until the reader has guessed. */
function Layout({
  design,
  views = allViews,
  controls: requestedControls,
  shortcuts = true,
}: QuestionViewProps): ReactNode {
  const [state] = useQuestion();
  const { question, setting, isRevealed } = state;
  const results = useResults(design);
  const { measuring, comparison, plotted, measured } = results;
  const isNarrow = useIsNarrow();
  const [{ provisional }] = measuring.results;
  // A tab that is not offered gives way to the first that is, once the reader has guessed.
  const view = views.includes(state.view) || !isRevealed ? state.view : (views[0] ?? state.view);
  const [menuSlots, menuSlotRefs] = useSlots(emptyViewMenu);
  const usesTeamModel = question.topic === 'LLM agent teams' && question.scenario.environment.id === 'tasks';
  const isPresenting = useStore(presentingStore);
  const mainControls = [...question.parameters.map(({ id }) => id), question.axis.path, 'design'];
  const controls = requestedControls ?? (isPresenting ? mainControls : undefined);
  const hasAllControls = !controls;
  // A slide has room for one picture: the run until the reader has guessed, and then the Curve.
  const hasRunBesideCurve = views.includes('run') && !(isPresenting && isRevealed);
  const { scope, log } = choosePlayback(question, view, hasRunBesideCurve);
  const isMeasuring = measuring.progress < 1 && !measuring.isStopped;
  const session = useRuns(scope, isMeasuring);
  const showsRuns = scope !== null && session !== null;

  const hasCurve = views.includes('curve');
  const isLive = showsRuns && view === 'run';

  const answer = measured ? (
    <Answer comparison={comparison} measured={measured} measuring={measuring} />
  ) : (
    <Finding sentence={question.guess.prompt} />
  );
  const bar = isRevealed && (
    <Toolbar {...{ views, view, shortcuts }} hasDialogs={hasAllControls} slotRefs={menuSlotRefs}>
      <QuestionMethod {...results} />
    </Toolbar>
  );

  return (
    <ViewMenuContext value={menuSlots}>
      <QuestionFrame
        title={question.title}
        description={!(isNarrow && isRevealed) && <WithTerms text={question.description} />}
        controls={isRevealed && <Sidebar controls={controls}>{showsRuns && <FaultMenu />}</Sidebar>}
        card={showsRuns && <RunCard />}
        {...{ bar, answer }}
        playback={
          log ? <LogPlayback shortcuts={shortcuts} /> : showsRuns && <RunPlayback shortcuts={shortcuts} />
        }
      >
        <Notice />
        <div
          className="question-stage"
          data-view={isRevealed ? view : 'guess'}
          data-tall-charts={question.run.hasTallCharts}
          data-figures={isRevealed ? view === 'run' : setting.at === question.axis.baselineAt}
        >
          {log && <ExampleLog name={log} />}
          {scope && !session && <p className="playground-view question-runs muted">Starting…</p>}
          {showsRuns && <RunPanes measured={measured} />}
          {!isRevealed && (
            <GuessPanel
              comparison={comparison}
              nextView={views.includes('run') && !isPresenting ? 'run' : undefined}
            />
          )}
          {view === 'run' && (
            <div className="playground-compare-charts">
              {showsRuns && <RunCharts hasCurve={hasCurve} />}
              {hasCurve && <QuestionCurve comparison={plotted} provisional={provisional} isSmall />}
            </div>
          )}
          {isRevealed && view !== 'run' && (
            <div className="sweep-results question-results">
              {view === 'curve' && <QuestionCurve comparison={plotted} provisional={provisional} />}
              {view === 'map' && <QuestionMap measuring={measuring} />}
            </div>
          )}
        </div>
        <SlideLegend />
        {isRevealed && view !== 'map' && (
          <div className="playground-status question-status" data-changed={hasChanges(setting)}>
            {isLive && <RunNote comparison={comparison} />}
            <SweepStatus measuring={measuring}>{view === 'curve' && usesTeamModel && <Caveat />}</SweepStatus>
            {isLive && <LiveStatus />}
          </div>
        )}
      </QuestionFrame>
      <QuestionDialogs comparison={comparison} />
    </ViewMenuContext>
  );
}

/** A question that fills its parent and leaves the URL alone, for the page, lessons and embeds. */
export function QuestionView(props: QuestionViewProps): ReactNode {
  const { value: model, error, isCurrent } = useAsync(props.link, () => openLink(props.link));
  const isPresenting = useStore(presentingStore);
  if (!isCurrent)
    return (
      <p className="question-loading muted" role="status">
        Loading…
      </p>
    );
  if (error !== undefined || !model)
    return (
      <p className="question-loading" role="alert">
        {error}
      </p>
    );
  return (
    <QuestionContext value={model}>
      <PlaygroundScope>
        <SlideLegendScope enabled={isPresenting}>
          <Layout {...props} />
        </SlideLegendScope>
      </PlaygroundScope>
      {props.children}
    </QuestionContext>
  );
}

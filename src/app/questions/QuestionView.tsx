import { X } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import { useStore } from 'zustand';
import { compareDesigns, type Comparison } from '../../analysis/studies/sweep/comparison.ts';
import type { QuestionView as ViewName } from '../../content/documents/questionLink.ts';
import { describeSeeds } from '../../analysis/studies/sweep/summary.ts';
import { narrowQuestion, questionHeadline, withCondition } from '../../content/questions/answers.ts';
import type { Question } from '../../content/questions/question.ts';
import { interactiveStudy } from '../../content/questions/study.ts';
import { Dialog } from '../common/Dialog.tsx';
import { Lazy } from '../common/Lazy.tsx';
import { QuestionContext, useQuestion } from './context.ts';
import { openLink } from './store/openLink.ts';
import type { RunScope } from './store/runSync.ts';
import { presentingStore } from '../common/store/presentation.ts';
import { Caveat } from '../evidence/Caveat.tsx';
import { WithTerms } from '../help/WithTerms.tsx';
import { SlideLegend, SlideLegendScope } from '../playground/present/SlideLegend.tsx';
import { SweepStatus } from '../views/sweep/SweepStatus.tsx';
import { useAsync } from '../common/useAsync.ts';
import { useSlots } from '../common/useSlots.ts';
import { emptyViewMenu, ViewMenuContext } from '../common/ViewMenuItems.tsx';
import { useMeasurements } from '../views/sweep/useMeasurements.ts';
import { Answer } from './Answer.tsx';
import { ExampleLog, LogPlayback } from './ExampleLog.tsx';
import { GuessPanel } from './GuessPanel.tsx';
import { QuestionCurve } from './QuestionCurve.tsx';
import { QuestionLinks } from './QuestionLinks.tsx';
import { QuestionMap } from './QuestionMap.tsx';
import { PlaygroundScope, RunCharts, RunPanes, RunPlayback } from './RunStage.tsx';
import { Sidebar } from './Sidebar.tsx';
import { Toolbar } from './Toolbar.tsx';
import { useRuns } from './useRuns.ts';
import './question.css';
import './runs.css';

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

function Title(): ReactNode {
  const [{ question }] = useQuestion();
  return (
    <div className="question-title">
      <h1>{question.title}</h1>
      <p className="muted">
        <WithTerms text={question.subtitle} />
      </p>
      <QuestionLinks />
    </div>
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
  const headline =
    isRevealed && measuring.progress === 1 ? questionHeadline(narrowed, plotted, setting.design) : null;
  return { measuring, comparison, plotted, headline };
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
  const { measuring, comparison, plotted, headline } = useResults(design);
  const [{ provisional }] = measuring.results;
  // A tab that is not offered gives way to the first that is, once the reader has guessed.
  const view = views.includes(state.view) || !isRevealed ? state.view : (views[0] ?? state.view);
  const [menuSlots, menuSlotRefs] = useSlots(emptyViewMenu);
  const usesTeamModel = question.topic === 'LLM agent teams' && question.scenario.environment.id === 'tasks';
  const status = (
    <SweepStatus measuring={measuring}>
      {describeSeeds(plotted)} {usesTeamModel && <Caveat />}
    </SweepStatus>
  );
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

  return (
    <ViewMenuContext value={menuSlots}>
      <div className="question">
        <div className="question-heading">
          <Title />
          {isRevealed ? (
            <Answer
              comparison={comparison}
              headline={headline && view === 'map' ? withCondition(question, setting, headline) : headline}
              measuring={measuring}
            />
          ) : (
            <p className="question-setup">
              <WithTerms text={question.description} />
            </p>
          )}
          {view === 'run' && measuring.progress < 1 && status}
          <Notice />
          {isRevealed && (
            <Toolbar
              views={views}
              view={view}
              hasDialogs={hasAllControls}
              slotRefs={menuSlotRefs}
              shortcuts={shortcuts}
            />
          )}
        </div>
        <div className="question-stage">
          {log && <ExampleLog name={log} />}
          {scope && !session && <p className="question-runs muted">Starting…</p>}
          {showsRuns && <RunPanes />}
          {showsRuns && view === 'run' && <RunCharts comparison={comparison} />}
          {view !== 'run' && (
            <div className="sweep-results question-results">
              {!isRevealed && <GuessPanel comparison={comparison} />}
              {isRevealed && view === 'curve' && (
                <>
                  <QuestionCurve comparison={plotted} provisional={provisional} />
                  {status}
                </>
              )}
              {view === 'map' && <QuestionMap measuring={measuring} />}
            </div>
          )}
        </div>
        {isRevealed && controls?.length !== 0 && <Sidebar controls={controls} />}
        <SlideLegend />
        {log && <LogPlayback shortcuts={shortcuts} />}
        {showsRuns && <RunPlayback shortcuts={shortcuts} canEdit={hasAllControls} />}
        <QuestionDialogs comparison={comparison} />
      </div>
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

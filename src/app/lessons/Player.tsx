import { ChevronLeft, ChevronRight } from 'lucide-react';
import { type ReactNode, useEffect, useEffectEvent, useLayoutEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { RunSpec } from '../../content/documents/document.ts';
import type { Lesson } from '../../content/lessons/lesson.ts';
import { lessonLink, originalId, PACKED_PREFIX } from '../../content/lessons/links.ts';
import { type Direction, listenToClicker } from '../common/store/clicker.ts';
import type { CheckedAttempt } from './store/attempts.ts';
import { noProgress, type Progress, progressKey, SKIPPED, withSolution } from './store/progress.ts';
import { progressStore, updateProgress } from './store/storedProgress.ts';
import { withEvent, type WorkEvent, workOf } from './store/work.ts';
import { PlaygroundController } from '../playground/store/controller.ts';
import { isEmbedded } from '../common/store/embed.ts';
import { presentingStore } from '../common/store/presentation.ts';
import { showNotice } from '../common/store/notices.ts';
import { isProjectorMode, navigate, replaceHash } from '../common/store/route.ts';
import { CaveatOnce } from '../evidence/Caveat.tsx';
import { RelatedMenu } from '../gallery/RelatedMenu.tsx';
import { turnSlide } from '../share/store/slideDeck.ts';
import { ErrorBoundary } from '../common/ErrorBoundary.tsx';
import { usePageTitle } from '../common/usePageTitle.ts';
import { MeasuredContext } from '../views/sweep/measuredSignal.ts';
import { HandIn } from './HandIn.tsx';
import { LessonActions } from './LessonActions.tsx';
import { PlaygroundStep } from './PlaygroundStep.tsx';
import { type PendingGuess, QuestionStep } from './QuestionStep.tsx';
import { StepText } from './StepText.tsx';
import { Summary } from './Summary.tsx';
import { useVerdict } from './useVerdict.ts';
import './player.css';

/** Moves between steps with a clicker or the arrow keys. */
function useClicker(onPrevious: () => void, onNext: () => void): void {
  const move = useEffectEvent((direction: Direction) => (direction === 'next' ? onNext() : onPrevious()));
  // Listens before the first paint, so that a press on a step that has just appeared is not lost.
  useLayoutEffect(() => listenToClicker((direction) => move(direction), { withArrows: true }), []);
}

interface PlayerProps {
  id: string;
  lesson: Lesson;
  /** A step number or "summary". Without one the lesson resumes. */
  page?: string;
}

/** The index of the page on screen, kept in the URL and in the reader's progress. The summary follows the last step. */
function usePosition(
  { id, lesson: { steps }, page }: PlayerProps,
  storageKey: string,
): [number, (index: number) => void] {
  const pages = [...steps.map((_, index) => index + 1), 'summary' as const];
  const [saved] = useState(() => progressStore.getState().get(storageKey)?.step ?? 0);
  const namedIndex = pages.findIndex((name) => String(name) === page);
  const isNamed = namedIndex >= 0;
  // A finished lesson starts again.
  const resumedIndex = saved < steps.length ? saved : 0;
  const index = isNamed ? namedIndex : resumedIndex;
  const link = lessonLink(id, pages[index]);
  useEffect(() => updateProgress(storageKey, () => ({ step: index })), [storageKey, index]);
  useEffect(() => {
    if (isNamed) return;
    replaceHash(link);
    if (page) showNotice({ id: 'lesson-step', text: `This lesson has no step “${page.slice(0, 20)}”.` });
  }, [isNamed, link, page]);
  const goTo = (target: number): void => {
    if (target >= 0 && target < pages.length) navigate(lessonLink(id, pages[target]));
  };
  return [index, goTo];
}

type Update = (change: (progress: Progress) => Partial<Progress>) => void;

/** The reader's stored answers. Each presentation starts without any, and leaves the stored ones alone. */
function useProgress(storageKey: string, isPresenting: boolean): [Progress, Update] {
  const stored = useStore(progressStore, (all) => all.get(storageKey) ?? noProgress);
  const [presented, setPresented] = useState(noProgress);
  if (isPresenting)
    return [presented, (change) => setPresented((current) => ({ ...current, ...change(current) }))];
  if (presented !== noProgress) setPresented(noProgress);
  return [stored, (change) => updateProgress(storageKey, change)];
}

interface LessonBarProps {
  id: string;
  lesson: Lesson;
  /** The index of the step on screen. The summary follows the last step. */
  index: number;
  isPresenting: boolean;
  nextLabel: string;
  /** Nothing on the step is left to answer, reveal or wait for. */
  isStepDone: boolean;
  onBack: () => void;
  onNext: () => void;
  onGoTo: (index: number) => void;
}

function LessonBar(props: LessonBarProps): ReactNode {
  const { id, lesson, index, isPresenting, nextLabel, onBack, onNext, onGoTo } = props;
  const { steps } = lesson;
  const isSummary = index === steps.length;
  const pageLabels = [...steps.map(({ title }, at) => `${at + 1} of ${steps.length}: ${title}`), 'Summary'];
  return (
    <nav className="lesson-bar" aria-label="Lesson">
      <strong>{lesson.title}</strong>
      {!isPresenting && !id.startsWith(PACKED_PREFIX) && (
        <span className="lesson-related">
          <RelatedMenu lesson={originalId(id)} />
        </span>
      )}
      <button
        type="button"
        className="button"
        aria-label="Back"
        title="Back (Page Up)"
        disabled={index === 0}
        onClick={onBack}
      >
        <ChevronLeft />
      </button>
      <select
        className="select"
        aria-label="Lesson step"
        value={index}
        onChange={(event) => onGoTo(Number(event.target.value))}
      >
        {pageLabels.map((label, at) => (
          <option key={label} value={at}>
            {label}
          </option>
        ))}
      </select>
      <button
        type="button"
        className={props.isStepDone ? 'button lesson-next primary' : 'button lesson-next'}
        disabled={isSummary}
        onClick={onNext}
      >
        {nextLabel} <ChevronRight />
      </button>
      <span className="visually-hidden" aria-live="polite">
        {pageLabels[index]}
      </span>
      <LessonActions id={id} lesson={lesson} step={isSummary ? undefined : index + 1} />
    </nav>
  );
}

/**
 * Plays a lesson: the bar for moving between steps, the current step or the summary, and the reader's stored
 * answers.
 */
export function Player(props: PlayerProps): ReactNode {
  const { id, lesson } = props;
  const storageKey = useMemo(() => progressKey(id), [id]);
  const isPresenting = useStore(presentingStore);
  const [progress, update] = useProgress(storageKey, isPresenting);
  // A step may ask in two ways. Its prediction is a multiple choice, whose answer is stored. If it shows a page of the
  // Questions section, that page may ask for a guess of its own, and reports here while it waits.
  const [pendingGuess, setPendingGuess] = useState<PendingGuess | null>(null);
  const [index, goTo] = usePosition(props, storageKey);
  // All steps share one controller, so the catalog is loaded once.
  const [controller] = useState(() => new PlaygroundController());

  // Undefined on the summary.
  const step = lesson.steps.at(index);
  const answer = progress.answers[index];
  // A prediction's result is concealed until the reader answers, and then awaited until the run has shown it.
  const isConcealed = step?.prediction !== undefined && answer === undefined;
  // Changes with the step, and when a presentation begins or ends.
  const visitKey = `${index} ${isPresenting}`;
  const verdict = useVerdict(controller, step, visitKey);
  const isWaiting = answer !== undefined && verdict.isPending;

  // These store what the reader does on the current step. `work` is the part that is handed in.
  const record = (event: WorkEvent): void =>
    update((current) => ({ work: withEvent(workOf(lesson, current), index, event) }));
  function setAnswer(choice: number | undefined): void {
    if (choice !== undefined) verdict.withhold();
    update((current) => {
      const work = workOf(lesson, current);
      return {
        answers: { ...current.answers, [index]: choice },
        work: choice === undefined ? work : withEvent(work, index, { kind: 'answered', answer: choice }),
      };
    });
  }
  const setAttempts = (checked: readonly CheckedAttempt[]): void =>
    update(({ attempts }) => ({ attempts: { ...attempts, [index]: checked } }));
  const markSolved = (run: RunSpec): void => update((current) => withSolution(current, index, run));

  // Revealing a prediction forfeits its mark, so Next does that only on a slide, and otherwise leaves it open.
  const revealsOnNext = isConcealed && (isPresenting || isProjectorMode() || isEmbedded());
  // Next first skips to the result that the step waits for. Beyond the lesson's ends, an embedding slide deck moves on.
  const skip = (): void => (pendingGuess ? pendingGuess.reveal() : verdict.skip());
  const back = (): void => (index > 0 ? goTo(index - 1) : turnSlide('prev'));
  function next(): void {
    if (revealsOnNext) setAnswer(SKIPPED);
    else if (pendingGuess || isWaiting) skip();
    else if (step) goTo(index + 1);
    else turnSlide('next');
  }
  function restart(): void {
    update((current) => {
      const work = workOf(lesson, current);
      return { ...noProgress, work: { ...work, restarts: work.restarts + 1 } };
    });
    goTo(0);
  }
  useClicker(back, next);
  usePageTitle(`${step?.title ?? 'Summary'} · ${lesson.title}`);

  const isStepDone = !isConcealed && !isWaiting && !revealsOnNext && !pendingGuess;
  let nextLabel = isWaiting ? 'Skip ahead' : 'Next';
  if (revealsOnNext || pendingGuess) nextLabel = 'Reveal';
  let waitingText = isWaiting ? verdict.waitingText : undefined;
  if (pendingGuess) waitingText = 'The answer follows your guess.';
  // A new key restarts a challenge or question when a presentation begins. Other steps keep their sliders.
  const stepKey = step?.challenge || step?.question ? visitKey : index;
  const text = step && (
    <StepText
      step={step}
      goal={index === 0 ? lesson.goal : undefined}
      answer={answer}
      waitingText={waitingText}
      offersReveal={!revealsOnNext}
      onAnswer={setAnswer}
      onSkip={skip}
    />
  );
  return (
    <div className="lesson-player">
      <LessonBar
        {...{ id, lesson, index, isPresenting, isStepDone, nextLabel }}
        onBack={back}
        onNext={next}
        onGoTo={goTo}
      />
      <CaveatOnce page={index}>
        <div key={stepKey} className="lesson-body" data-concealed={isConcealed} data-waiting={isWaiting}>
          <ErrorBoundary name="This step">
            <MeasuredContext value={verdict.onMeasured}>
              {!step && (
                <Summary id={id} lesson={lesson} progress={progress} onRestart={restart}>
                  {!isPresenting && (
                    <HandIn lesson={lesson} progressKey={storageKey} work={workOf(lesson, progress)} />
                  )}
                </Summary>
              )}
              {step?.playground && (
                <PlaygroundStep
                  controller={controller}
                  step={step}
                  stepId={`${storageKey}-${index}`}
                  document={step.playground}
                  isConcealed={isConcealed}
                  isWaiting={isWaiting}
                  attempts={progress.attempts?.[index]}
                  onAttempts={setAttempts}
                  wasSolved={progress.solved[index] === true}
                  ownSolution={progress.solutions?.[index]}
                  onSolved={markSolved}
                  onWork={record}
                >
                  {text}
                </PlaygroundStep>
              )}
              {step?.question !== undefined && (
                <QuestionStep step={step} isConcealed={isConcealed} onPendingGuess={setPendingGuess}>
                  {text}
                </QuestionStep>
              )}
            </MeasuredContext>
          </ErrorBoundary>
        </div>
      </CaveatOnce>
    </div>
  );
}

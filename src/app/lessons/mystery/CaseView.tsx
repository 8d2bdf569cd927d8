import { ArrowDown } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import type { Case, Diagnosis, Mystery } from '../../../content/mysteries/mystery.ts';
import { Slider } from '../../common/controls/Slider.tsx';
import { bringIntoView, takeFocus } from '../../common/hostPage.ts';
import { useAsync } from '../../common/useAsync.ts';
import type { Host } from '../../playground/host.ts';
import { Playground } from '../../playground/Playground.tsx';
import type { PlaygroundController } from '../../playground/store/controller.ts';
import { useStandstill } from '../../playground/playback/useStandstill.ts';
import { useRunStyle } from '../../views/drawing/useRunStyle.ts';
import { DiagnosisForm } from './DiagnosisForm.tsx';
import { Reveal, WrongRepair } from './Outcome.tsx';
import { formatFigure, SizeChart, SizesContext } from './SizeChart.tsx';
import { documentOfInquiry, type Inquiry } from './store/documents.ts';
import { useFigures } from './useFigures.ts';
import './mystery.css';

/** Looking is free, but nothing explains the run, changes it or exports it. */
const hostOf = ({ views }: Mystery): Host => ({
  name: 'lesson',
  parts: ['lesson', 'controls', 'curves', 'playback', 'stepping'],
  edits: [],
  controls: [],
  views,
  curve: 'revealed',
  hasShortcuts: true,
  hasTabPerView: true,
  source: { Curves: SizeChart, needsCurve: true, Scorer: undefined, Why: undefined, Ranking: undefined },
});

/** Runs the inquiry's document. Later ones keep the view, the bars' value and the selection that the student chose. */
function useRun(controller: PlaygroundController, inquiry: Inquiry) {
  const document = documentOfInquiry(inquiry);
  const opening = useAsync(JSON.stringify(document), async () => {
    const isRevision = controller.state.session !== null;
    const { view } = isRevision ? controller.state.document : document;
    await controller.open({ ...document, view }, { undo: false, isRevision, time: view.start });
    return true;
  });
  useEffect(() => () => controller.close(), [controller]);
  return { agents: document.scenario.agents, isOpen: opening.value, error: opening.error };
}

interface FigureProps {
  kind: 'broken' | 'repaired' | 'healthy';
  label: string;
  value: string;
}

const Figure = ({ kind, label, value }: FigureProps): ReactNode => (
  <p data-kind={kind}>
    <span>{label}</span> <strong>{value}</strong>
  </p>
);

interface CaseViewProps {
  controller: PlaygroundController;
  drawn: Case;
  /** The stored first answer, which may be from an earlier visit or another tab. */
  first?: Diagnosis;
  /** The right cause has been named, there or here. */
  isFound?: boolean;
  /** The sizes that the student has tried, besides the case's own. */
  visited: readonly number[];
  onVisit: (agents: number) => void;
  /** Gets every answer to a graded case. */
  onAnswer?: (diagnosis: Diagnosis) => void;
  /** The step's text. */
  children: ReactNode;
  /** The ways to other cases. */
  renderLinks: (isRevealed: boolean) => ReactNode;
}

/** One case: its run, its figure beside the healthy one, the sizes that the student tries, and their answers. */
export function CaseView({
  controller,
  drawn,
  first,
  isFound,
  visited,
  onVisit,
  onAnswer,
  children,
  renderLinks,
}: CaseViewProps): ReactNode {
  const { mystery } = drawn;
  const { sizes, causes, figure } = mystery;
  const ownSize = mystery.scenario.agents;
  const [given, setGiven] = useState<Diagnosis[]>([]);
  const answers = first ? [first, ...given.filter(({ cause }) => cause !== first.cause)] : given;
  const named =
    first && isFound ? drawn.cause : causes.find(({ id }) => id === (given.at(-1) ?? first)?.cause);
  const isRevealed = named === drawn.cause;
  const [isRepaired, setRepaired] = useState(isRevealed);
  const [size, setSize] = useState(ownSize);
  const tried = isRevealed ? sizes : sizes.filter((one) => one === ownSize || visited.includes(one));
  const inquiry = { drawn, agents: size, repaired: isRepaired ? named : undefined, isRevealed };
  const run = useRun(controller, inquiry);
  const figures = useFigures(inquiry, tried);
  useStandstill(controller.clock, run.isOpen === true && Number.isNaN(figures.broken(size)));
  const host = useMemo(() => hostOf(mystery), [mystery]);
  const runStyle = useRunStyle();
  const taskBox = useRef<HTMLDivElement>(null);
  const isGraded = onAnswer !== undefined;

  /** A repair is judged at the case's own size, and another size is tried without it. */
  function switchRepair(isOn: boolean): void {
    setSize(ownSize);
    setRepaired(isOn);
  }
  function trySize(typed: number): void {
    const nearest = sizes.reduce((a, b) => (Math.abs(b - typed) < Math.abs(a - typed) ? b : a));
    setSize(nearest);
    if (!tried.includes(nearest)) onVisit(nearest);
    setRepaired(false);
  }
  function repair(diagnosis: Diagnosis): void {
    onAnswer?.(diagnosis);
    setGiven([...given, diagnosis]);
    switchRepair(true);
    controller.select(null);
  }
  function showTask(): void {
    bringIntoView(taskBox.current);
    takeFocus(taskBox.current);
  }

  const error = run.error ?? figures.error;
  const before = formatFigure(mystery, figures.broken(size));
  const after = formatFigure(mystery, figures.repaired(run.agents));
  const text = (
    <div className="lesson-panel mystery-question">
      {children}
      <div
        className="mystery-figures"
        style={runStyle(0)}
        role="group"
        aria-label={figure.label}
        title={`${figure.label}, mean of ${figure.seeds} finished runs`}
      >
        {/* A repair that changes the size leaves only this figure at the earlier one. */}
        <Figure kind="broken" label={size === run.agents ? 'This case' : `With ${size}`} value={before} />
        {isRepaired && <Figure kind="repaired" label="After the repair" value={after} />}
        <Figure kind="healthy" label="Healthy" value={formatFigure(mystery, figures.healthy(run.agents))} />
      </div>
      {!isRepaired && !isRevealed && (
        <button type="button" className="button mystery-onward" onClick={showTask}>
          <ArrowDown /> Pick the cause
        </button>
      )}
      {error !== undefined && (
        <p className="shell-error" role="alert">
          This step cannot run. {error}
        </p>
      )}
    </div>
  );
  const isWrong = isRepaired && !isRevealed;
  const task = (
    <div ref={taskBox} className="lesson-panel mystery-task" tabIndex={-1}>
      <Slider
        label={mystery.agentsLabel}
        help="Each size that you try adds a dot to the chart."
        min={sizes[0]}
        max={Math.max(...sizes)}
        integer
        stops={sizes}
        value={run.agents}
        onChange={trySize}
      />
      {isRepaired && (
        <p className="mystery-change">
          {figure.label}: {before} before, <strong>{after}</strong> after
        </p>
      )}
      {isRevealed && (
        <Reveal {...{ drawn, isGraded, isRepaired }} first={answers[0]} onSwitch={switchRepair} />
      )}
      {isWrong && named && <WrongRepair tried={named} onLookAgain={() => switchRepair(false)} />}
      {!isRevealed && !isWrong && (
        <DiagnosisForm
          mystery={mystery}
          ruledOut={answers.map(({ cause }) => cause)}
          stake={isGraded ? answers.length === 0 && 'Your first answer counts.' : 'Practice earns no mark.'}
          onRepair={repair}
        />
      )}
      {renderLinks(isRevealed)}
    </div>
  );
  if (!run.isOpen)
    return (
      <div className="lesson-split" aria-busy={error === undefined}>
        {text}
      </div>
    );
  return (
    <SizesContext value={{ mystery, figures, tried, agents: run.agents, isRepaired }}>
      <Playground {...{ host, controller, text, task }} />
    </SizesContext>
  );
}

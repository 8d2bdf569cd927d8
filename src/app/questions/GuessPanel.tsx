import { type PointerEvent, type ReactNode, useId, useState } from 'react';
import type { Comparison } from '../../analysis/studies/sweep/comparison.ts';
import { formatTick } from '../../analysis/studies/sweep/format.ts';
import { allDesigns } from '../../analysis/studies/sweep/sweep.ts';
import type { QuestionView } from '../../content/documents/questionLink.ts';
import { designNote } from '../../content/questions/designNotes.ts';
import type { Question } from '../../content/questions/question.ts';
import type { Guess } from './store/guesses.ts';
import { clamp } from '../views/drawing/draw/surface.ts';
import { curveAxis, curveSeries } from '../views/sweep/draw/curve.ts';
import { Chart, type ChartGeometry } from '../views/charts/Chart.tsx';
import { Slider } from '../common/controls/Slider.tsx';
import { useQuestion } from './context.ts';
import { usePendingGuess } from './pendingGuess.ts';

interface GuessInputProps {
  comparison: Comparison;
  guess: Guess | null;
  onChange(guess: Guess): void;
}

/** A slider, and a chart of what is known on which the guess can be dragged. */
function ValueGuess({ comparison, guess, onChange }: GuessInputProps): ReactNode {
  const [{ question }] = useQuestion();
  const { axis, metric, designs } = question;
  const { at, known, range = [0, 100] } = question.guess;
  const [min, max] = range;
  const middle = metric.logScale ? Number(Math.sqrt(min * max).toPrecision(1)) : (min + max) / 2;
  const value = guess?.value ?? middle;
  const setValue = (next: number) => onChange({ at: axis.values.indexOf(at), value: next });
  // The reader sees the curve of the `known` design, and the baselines, which come after the designs.
  const given = curveSeries(comparison).filter(
    (_, index) => index >= designs.length || designs[index].id === known,
  );

  function drag(event: PointerEvent, { y }: ChartGeometry): void {
    const isPrimaryButtonDown = event.buttons === 1;
    if (!isPrimaryButtonDown) return;
    const pointed = y.invert(event.clientY - event.currentTarget.getBoundingClientRect().top);
    setValue(Number(clamp(pointed, min, max).toPrecision(2)));
  }

  return (
    <>
      <Chart
        x={curveAxis(axis)}
        y={{ label: metric.label, unit: metric.unit, log: metric.logScale, domain: range }}
        series={[...given, { label: 'Your guess', x: [at], y: [value], mark: 'points', colour: 'live' }]}
        selected={{ series: given.length, index: 0 }}
        markers={[{ x: at, label: 'Drag the point up or down' }]}
        labels="direct"
        toolbar={false}
        intervalInLegend={false}
        // oxlint-disable-next-line react/no-unstable-nested-components -- a render function, not a component
        overlay={(geometry) => (
          <div
            className="question-drag"
            onPointerDown={(event) => drag(event, geometry)}
            onPointerMove={(event) => drag(event, geometry)}
          />
        )}
      />
      <Slider
        label="Your guess"
        min={min}
        max={max}
        unit={metric.unit}
        scale={metric.logScale ? 'log' : 'linear'}
        value={value}
        onChange={setValue}
      />
    </>
  );
}

/** The answers on offer. `at` is the index of an axis value, and `side` the id of a design. */
function listChoices(question: Question): { label: string; at: number; side?: string; note?: string }[] {
  const { axis, guess } = question;
  if (guess.kind !== 'design')
    return axis.values.map((value, at) => ({ label: formatTick(axis, value), at }));
  return allDesigns(question)
    .filter(({ unranked }) => !unranked)
    .map((design) => ({
      label: design.label,
      note: designNote(design),
      at: axis.values.indexOf(guess.at),
      side: design.id,
    }));
}

/** One radio button per design or axis value. */
function ChoiceGuess({ guess, onChange }: GuessInputProps): ReactNode {
  const [{ question }] = useQuestion();
  const name = useId();
  return (
    <fieldset className="question-choices">
      <legend>Your guess{question.guess.kind === 'axis' && `: ${question.axis.label}`}</legend>
      {listChoices(question).map(({ label, note, at, side }) => (
        <label key={label} className="button">
          <input
            type="radio"
            name={name}
            checked={guess?.at === at && guess.side === side}
            onChange={() => onChange({ at, side, value: 0 })}
          />
          <span>
            {label} {note && <small>{note}</small>}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

/** Asks the reader to guess a question's answer before it is revealed. */
export function GuessPanel({
  comparison,
  nextView,
}: {
  comparison: Comparison;
  nextView?: QuestionView;
}): ReactNode {
  const [{ question }, model] = useQuestion();
  const [guess, setGuess] = useState<Guess | null>(null);
  usePendingGuess(() => model.reveal(guess, comparison, nextView));
  const Input = question.guess.kind === 'value' ? ValueGuess : ChoiceGuess;
  return (
    <div className="question-guess" role="group" aria-label={question.guess.prompt}>
      <Input comparison={comparison} guess={guess} onChange={setGuess} />
      <div className="question-actions">
        <button
          type="button"
          className="button primary"
          disabled={!guess}
          onClick={() => model.reveal(guess, comparison, nextView)}
        >
          Reveal the answer
        </button>
        <button type="button" className="button" onClick={() => model.reveal(null, comparison, nextView)}>
          Skip the guess
        </button>
      </div>
    </div>
  );
}

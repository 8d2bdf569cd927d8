import { type KeyboardEvent, type PointerEvent, useCallback } from 'react';
import type { Value } from '../engine/contract/params.ts';
import type { Point } from '../questions/point.ts';
import { ALONE } from '../store/answers.ts';
import type { WorldDial } from '../store/dials.ts';
import { type Effect, heightOf, lineAlong, weight } from '../store/effects.ts';
import { shareOf, valueAt } from '../questions/track.ts';
import { paintDial } from '../view/dial.ts';
import type { Box, Pen } from '../view/pen.ts';
import type { Theme } from '../view/theme.ts';
import { useControls } from './context.ts';
import { Drawing } from './Drawing.tsx';
import { Lines } from './Lines.tsx';
import { Typed } from './Typed.tsx';

/** Signs of a text that is typed like a number, and ended by Enter. */
const ONE_LINE = 200;

interface Props {
  dial: WorldDial;
  points: readonly Point[];
  /** Measured before something else was changed. */
  isOld: boolean;
  effect: Effect;
  /** The largest effect that any dial has, where its extent is not known beforehand. */
  largest: number;
  /** The run in hand, and its place among the sides; -1 is one alone. */
  hand: string;
  side: number;
}

/** Steps of the arrow keys along a track without steps of its own. */
const KEYS = 20;

/** A dial as a small curve; its live point is dragged. */
export function Dial({ dial, points, isOld, effect, largest, hand, side }: Props) {
  const { changing } = useControls();
  const { path, param, value, track } = dial;
  const at = shareOf(track, value);
  const isWhole = param.kind === 'number' && param.integer === true;

  const paint = useCallback(
    (pen: Pen, theme: Theme, box: Box): void => {
      const height = (point: Point | null): number | null => point && heightOf(effect, point, largest);
      const measured = track.values.filter((one) => points.some(({ at }) => at === one));
      const line = lineAlong(points, hand, measured);
      const curve = {
        places: measured.map((one) => shareOf(track, one)),
        team: line.map(height),
        alone: hand === ALONE ? line.map(() => null) : lineAlong(points, ALONE, measured).map(height),
        colour: side < 0 ? theme.soft : theme.hues[side],
        isLive: param.live === true,
        isJoined: track.kind !== 'names',
        isFlat: points.length > 0 && weight(effect, line) === 0,
      };
      paintDial(pen, theme, { ...curve, at, isOld }, box);
    },
    [track, points, isOld, effect, largest, hand, side, at, param.live],
  );
  const turn = (to: Value): void => {
    if (to !== value) changing.turn(path, to);
  };
  const take = ({ currentTarget, clientX }: PointerEvent<HTMLElement>): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    turn(valueAt(track, (clientX - left - 8) / (width - 16), isWhole));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key];
    const end = { Home: 0, End: 1 }[event.key];
    if (step === undefined && end === undefined) return;
    event.preventDefault();
    const steps = track.kind === 'names' || track.kind === 'steps' ? track.values.length - 1 : KEYS;
    let next = valueAt(track, end ?? at + (step ?? 0) / steps, isWhole);
    // Whole numbers can lie farther apart than a step.
    if (next === value && step !== undefined && isWhole) next = Number(value) + step;
    turn(next);
  };
  const canBeTyped = !dial.isOwn && param.kind !== 'choice' && param.kind !== 'toggle';
  if (track.values.length === 0)
    return (
      <div className="dial written" onPointerEnter={() => changing.hold(path)}>
        <p>
          <b>{param.label}</b>
        </p>
        {param.kind === 'text' && param.maxLength > ONE_LINE ? (
          <Lines dial={dial} atMost={param.maxLength} />
        ) : (
          <Typed dial={dial} />
        )}
      </div>
    );
  return (
    <div className="dial" onPointerEnter={() => changing.hold(path)}>
      <p>
        <b>{param.label}</b>
        {canBeTyped ? <Typed dial={dial} /> : <span>{dial.word(value)}</span>}
      </p>
      <div
        className="dial-curve"
        role="slider"
        tabIndex={0}
        aria-label={`${param.label}, ${dial.part.label}`}
        aria-valuemin={0}
        aria-valuemax={100}
        aria-valuenow={Math.round(100 * at)}
        aria-valuetext={dial.word(value)}
        onFocus={() => changing.hold(path)}
        onBlur={() => changing.hold(null)}
        onKeyDown={onKeyDown}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          take(event);
        }}
        onPointerMove={(event) => event.buttons === 1 && take(event)}
      >
        <Drawing paint={paint} />
      </div>
      <p className="dial-ends">
        <span>{dial.word(track.values[0])}</span>
        <span>{dial.word(track.values[track.values.length - 1])}</span>
      </p>
    </div>
  );
}

import { briefly } from '../store/longTexts.ts';
import { useCallback, useEffect, useState } from 'react';
import type { Point } from '../questions/point.ts';
import { withPoint } from '../store/answers.ts';
import {
  AS_IT_IS,
  besideHere,
  frontOf,
  hasPrice,
  isIdle,
  pricesIn,
  studyOfWays,
  type Way,
  waysOf,
} from '../store/remedies.ts';
import { outcomeOn } from '../view/figure/figure.ts';
import { type Bought, paintFront, placesOf } from '../view/figure/front.ts';
import type { Box, Pen } from '../view/pen.ts';
import type { Theme } from '../view/theme.ts';
import { useControls, usePage } from './context.ts';
import { Drawing } from './Drawing.tsx';
import { useFocus } from './useFocus.ts';
import './questions.css';
import './remedies.css';

/** Measures every way to do better in the world in hand, point by point. */
function useWays() {
  const { changing } = useControls();
  const { question, setting } = usePage((page) => page);
  const [ways, setWays] = useState<readonly Way[]>([]);
  const [points, setPoints] = useState<readonly Point[]>([]);
  const [trouble, setTrouble] = useState('');
  useEffect(() => {
    const asking = new AbortController();
    const measure = async (): Promise<void> => {
      const catalog = await changing.learn();
      const all = waysOf(catalog, question, setting);
      setWays(all);
      const study = studyOfWays(catalog, question, setting, all);
      await changing.ask(study, (point) => setPoints((old) => withPoint(old, point)), asking.signal);
    };
    measure().catch((error: unknown) => {
      if (!asking.signal.aborted) setTrouble(error instanceof Error ? error.message : String(error));
    });
    return () => asking.abort();
  }, [changing, question, setting]);
  return { ways, points: besideHere(ways, points), trouble };
}

/** All remedies at once, in the world in hand: what each would bring, and what it would cost. A click takes it. */
export function Remedies() {
  const { controller, store } = useControls();
  const { question } = usePage((page) => page);
  const heading = useFocus<HTMLHeadingElement>();
  const { ways, points, trouble } = useWays();
  const [chosen, choose] = useState('');
  const nameOf = (point: Point): string => ways.find(({ id }) => id === point.side)?.name ?? '';
  const [idle, active] = [true, false].map((is) => points.filter((point) => isIdle(point) === is));
  const prices = pricesIn(active);
  const price = prices.find(({ measure }) => measure === chosen) ?? prices.at(0);
  const [shown, others] = [true, false].map((is) => active.filter((point) => hasPrice(price, point) === is));
  const outcome = outcomeOn(question.outcome, shown);
  const front = price ? frontOf(shown, price, outcome.better) : [];
  const all = shown.map(
    (point): Bought => ({
      ...point,
      name: nameOf(point),
      price: price ? point.means[price.measure] : 0,
      isHere: point.side === AS_IT_IS,
      isBest: front.includes(point),
    }),
  );
  const take = (point: Point): void => {
    const way = ways.find(({ id }) => id === point.side);
    if (way?.setting) store.setState({ setting: way.setting, before: null });
    controller.through(null);
  };
  return (
    <section className="remedies questions" aria-labelledby="remedies">
      <header>
        <div>
          <h1 id="remedies" ref={heading} tabIndex={-1}>
            What would help?
          </h1>
          <p>
            {trouble ||
              'Each point is this world with one remedy more, or done another way. A line joins the best for their price.'}
          </p>
        </div>
        <p className="prices">
          price in{' '}
          {prices.map(({ measure, name }) => (
            <button
              key={measure}
              type="button"
              aria-pressed={measure === price?.measure}
              onClick={() => choose(measure)}
            >
              {name}
            </button>
          ))}
        </p>
      </header>
      <Front {...{ all, outcome, price: price?.name ?? '' }} onTake={(i) => take(shown[i])} />
      <p>
        {points.length < ways.length && `Measured: ${points.length} of ${ways.length}. `}
        {idle.length > 0 && `Change nothing here: ${idle.map(nameOf).join(', ')}. `}
        {others.length > 0 && `Have no price in ${price?.name}: ${others.map(nameOf).join(', ')}.`}
      </p>
    </section>
  );
}

interface Shown {
  all: readonly Bought[];
  outcome: ReturnType<typeof outcomeOn>;
  price: string;
  onTake: (place: number) => void;
}

/** The points, each with a hand on it. */
function Front({ all, outcome, price, onTake }: Shown) {
  const [box, setBox] = useState<Box | null>(null);
  const key = briefly([all, outcome, price]);
  const paint = useCallback(
    (pen: Pen, theme: Theme, whole: Box) => {
      setBox((old) => (JSON.stringify(old) === JSON.stringify(whole) ? old : whole));
      paintFront(pen, theme, all, outcome, price, whole);
    },
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- new objects that say the same need no new picture
    [key],
  );
  const places = box && placesOf(all, outcome, box);
  return (
    <div className="front">
      <Drawing paint={paint} />
      {places &&
        all.map((one, i) => (
          <button
            key={one.name}
            type="button"
            className="hand"
            style={{ left: places.x(one), top: places.y(one) }}
            aria-label={`${one.name}: ${outcome.write(one.mean)} ${outcome.unit} ${outcome.name}, ${price} ${Number(one.price.toPrecision(3))}`}
            title={one.isHere ? 'The world as it stands' : `Take it: ${one.name}`}
            onClick={() => onTake(i)}
          />
        ))}
    </div>
  );
}

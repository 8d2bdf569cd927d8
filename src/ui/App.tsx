import { useLayoutEffect, useRef, useState } from 'react';
import { PHONE } from '../view/plan.ts';
import { Agents } from './Agents.tsx';
import { Bar } from './Bar.tsx';
import { Cells } from './Cells.tsx';
import { useControls, usePage } from './context.ts';
import { Doors } from './Doors.tsx';
import { Figure } from './Figure.tsx';
import { Guess } from './Guess.tsx';
import { Keys } from './Keys.tsx';
import { KeepFocus } from './KeepFocus.tsx';
import { Later, later } from './Later.tsx';
import { Quiet } from './Quiet.tsx';
import { Second } from './Second.tsx';
import { type Space, planIn, spaceUnder } from './space.ts';
import { Timeline } from './Timeline.tsx';
import { Words } from './Words.tsx';

const Change = later(() => import('./Change.tsx').then(({ Change }) => Change));
const Meaning = later(() => import('./Meaning.tsx').then(({ Meaning }) => Meaning));
const Numbers = later(() => import('./Numbers.tsx').then(({ Numbers }) => Numbers));

/** The whole page: words on top, one picture below them, and hands over what is painted. */
export function App() {
  const { store, stage: picture, isWall } = useControls();
  const page = useRef<HTMLDivElement>(null);
  const top = useRef<HTMLDivElement>(null);
  const [space, setSpace] = useState<Space | null>(null);
  const state = usePage((state) => state);
  const { scale, stage, door } = state;
  const highest = useRef({ moment: '', width: 0, below: 0 });

  useLayoutEffect(() => {
    const measure = (): void => {
      const { below: foot, ...rest } = spaceUnder(top.current, isWall);
      const { width } = rest;
      // On a phone a turned word may take the sentence to another line: the picture below keeps its place.
      const { question, scale, stage, door } = store.getState();
      const moment = [question.id, scale, stage, door].join(' ');
      const isSame = highest.current.moment === moment && highest.current.width === width;
      const below = width < PHONE && isSame ? Math.max(foot, highest.current.below) : foot;
      highest.current = { moment, width, below };
      const next = { ...rest, below };
      setSpace((old) => (JSON.stringify(old) === JSON.stringify(next) ? old : next));
    };
    const watcher = new ResizeObserver(measure);
    if (top.current) watcher.observe(top.current);
    addEventListener('resize', measure);
    measure();
    return () => {
      watcher.disconnect();
      removeEventListener('resize', measure);
    };
  }, [store, isWall]);

  const plan = space && planIn(space, state);
  useLayoutEffect(() => {
    if (plan && space) picture.turnTo(plan, space.u);
  }, [picture, plan, space]);
  const isOpen = stage === 'open' && door === null;
  const [hasNumbers, setNumbers] = useState(false);
  const closeNumbers = (): void => {
    setNumbers(false);
    page.current?.querySelector<HTMLElement>('[data-numbers]')?.focus({ preventScroll: true });
  };
  return (
    <div ref={page} className="page" style={{ height: plan?.foot }}>
      {!isWall && <Bar />}
      <Doors />
      <main inert={door !== null && door !== 'change'}>
        <div ref={top}>
          <Words />
        </div>
        {plan && stage === 'ask' && <Guess plan={plan} unit={space?.u ?? 1} />}
        {plan && isOpen && scale !== 'run' && <Figure plan={plan} onNumbers={() => setNumbers(true)} />}
        {plan && space && isOpen && scale !== 'map' && <Agents plan={plan} unit={space.u} />}
        {plan && isOpen && scale === 'curve' && <Second plan={plan} />}
        {plan && isOpen && scale === 'map' && <Cells plan={plan} />}
        {plan && isOpen && (
          <Later>
            <Meaning plan={plan} />
          </Later>
        )}
        {plan && door === 'change' && (
          <Later>
            <Change plan={plan} />
          </Later>
        )}
        {plan && stage !== 'ask' && !isWall && <Timeline plan={plan} />}
        {plan && space && isOpen && hasNumbers && scale === 'curve' && (
          <Later>
            <Numbers plan={plan} unit={space.u} onClose={closeNumbers} />
          </Later>
        )}
      </main>
      <Keys />
      <KeepFocus />
      {!isWall && <Quiet isUrgentOnly={door === 'change' && !state.trouble} />}
    </div>
  );
}

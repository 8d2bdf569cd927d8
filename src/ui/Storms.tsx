import { type KeyboardEvent, useState } from 'react';
import { createPortal } from 'react-dom';
import type { Setting } from '../questions/question.ts';
import { lengthOf, watchedOf } from '../store/page.ts';
import { kindsFor, lasting, type Storm, stormsOf, whyKept, withCopy, withStorm } from '../store/storms.ts';
import { useControls, usePage } from './context.ts';

/** Share of the run for which a storm lasts until its end is drawn. */
const FIRST = 0.2;

/** Storms on the way through the run: dropped at the moment in hand, and drawn as long as they are to last. They strike every design alike. */
export function Storms({ track }: { track: HTMLElement }) {
  const { question, setting } = usePage((page) => page);
  const length = usePage(lengthOf);
  return (
    <>
      <Choice />
      {length > 0 &&
        createPortal(
          stormsOf(question, setting).map((storm) => (
            <Length key={`${storm.place} ${storm.at} ${storm.lasts}`} storm={storm} length={length} />
          )),
          track,
        )}
    </>
  );
}

/** All that can happen at this moment, to the agent that is looked at or to anybody. */
function Choice() {
  const { store, playhead } = useControls();
  const page = usePage((state) => state);
  const { question, setting, near, films } = page;
  const [isOpen, setOpen] = useState(false);
  const run = films[watchedOf(page)]?.run;
  const agent = near && 'agent' in near ? near.agent : undefined;
  const now = (): number => (playhead.time < playhead.length ? playhead.time : 0);
  const drop = (change: (at: number) => Setting): void => {
    store.setState({ setting: change(now()), near: null, trouble: '' });
    setOpen(false);
  };
  // Keys of the page must not act behind what is open.
  const press = (event: KeyboardEvent): void => {
    if (!isOpen) return;
    event.stopPropagation();
    if (event.key === 'Escape') setOpen(false);
  };
  return (
    <span
      className="drop"
      onKeyDown={press}
      onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || setOpen(false)}
    >
      <button
        type="button"
        title="Let something happen here, in every run"
        aria-expanded={isOpen}
        // What can happen is known only of a run.
        disabled={!run}
        onClick={() => setOpen(!isOpen)}
      >
        disturb
      </button>
      {isOpen && run && (
        <span className="choices">
          {kindsFor(run).map((kind) => (
            <button
              key={kind.id}
              type="button"
              title={whyKept(question.id, setting.side, kind)}
              onClick={() =>
                drop((at) => withStorm(question, setting, kind, [at, FIRST * playhead.length], agent))
              }
            >
              {agent === undefined || !kind.one ? kind.say : `It ${kind.one}`}
            </button>
          ))}
          {stormsOf(question, setting).length > 0 && (
            <button type="button" onClick={() => drop((at) => withCopy(question, setting, at))}>
              The last one again
            </button>
          )}
        </span>
      )}
    </span>
  );
}

/** One storm: its end can be drawn, and all is measured anew when the hand lets go. */
function Length({ storm, length }: { storm: Storm; length: number }) {
  const { store } = useControls();
  const [lasts, setLasts] = useState(storm.lasts);
  const most = length - storm.at;
  if (most <= 0) return null;
  const letGo = (): void => {
    if (lasts !== storm.lasts) store.setState(({ setting }) => ({ setting: lasting(setting, storm, lasts) }));
  };
  return (
    <input
      className="storm"
      type="range"
      min={most / 100}
      max={most}
      step={most / 100}
      value={Math.min(most, lasts)}
      aria-label={`${storm.name}: how long`}
      aria-valuetext={`${Number(lasts.toPrecision(3))} s`}
      title={storm.name}
      style={{
        left: `${(100 * storm.at) / length}%`,
        width: `${(100 * most) / length}%`,
        ['--gone' as string]: `${Math.min(100, (100 * lasts) / most)}%`,
      }}
      onChange={({ target }) => setLasts(Number(target.value))}
      onPointerUp={letGo}
      onKeyUp={letGo}
      onBlur={letGo}
    />
  );
}

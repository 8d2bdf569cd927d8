import { useEffect } from 'react';
import { useStore } from 'zustand';
import { watchedOf } from '../store/page.ts';
import { differencesOf } from '../store/parts.ts';
import { useControls, usePage } from './context.ts';

/** The ways to all remedies and, on a phone, to all dials; and what is not as the question has it, each with its way back: a changed world never looks like the first one. */
export function Changed() {
  const { changing, controller } = useControls();
  const catalog = useStore(changing.store, (change) => change.catalog);
  const page = usePage((all) => all);
  const { question, setting, stage, door, trouble } = page;
  const run = page.films[watchedOf(page)]?.run;
  const isChanged = Object.keys(setting.changes ?? {}).length > 0;
  useEffect(() => {
    if (isChanged) void changing.learn();
  }, [isChanged, changing]);
  return (
    <>
      {isChanged && catalog && (
        <span className="changed">
          {!trouble &&
            run?.scenario &&
            run.n !== run.scenario.agents &&
            `This network has ${run.n.toLocaleString('en')} agents, whatever the dial says. `}
          Changed:{' '}
          {differencesOf(catalog, question, setting).map((difference) => (
            <button
              key={difference.path}
              type="button"
              aria-label={`Put back: ${difference.name}`}
              onClick={() => changing.undo(difference)}
            >
              {difference.name} ×
            </button>
          ))}
        </span>
      )}
      {stage === 'open' && door === null && question.recording === undefined && (
        <button type="button" className="link" onClick={() => controller.through('remedies')}>
          What would help?
        </button>
      )}{' '}
      {stage === 'open' && door === null && (
        // On a phone the bar has no room for this door.
        <button type="button" className="link phone" onClick={() => controller.through('change')}>
          Change this world
        </button>
      )}
    </>
  );
}

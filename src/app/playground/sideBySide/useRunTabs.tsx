/** Shows one of the compared runs at a time, where there is no room for all. */
import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useRunStyle } from '../../views/drawing/useRunStyle.ts';
import { useController, usePlayground, useRunLabels, useSelectedRun } from '../context.ts';
import { useHost, useOffersAllControls } from '../host.ts';
import { toggleSelected } from '../store/pinning.ts';

const TURN_MS = 4000;

/** Counts up while the run plays, and otherwise until each of `count` has had a turn. A new run starts it again. */
function useTurn(count: number, isOn: boolean): number {
  const isPlaying = useStore(useController().clock.status, ({ playing }) => playing);
  const session = usePlayground('session');
  const [latest, setLatest] = useState({ session, turn: 0 });
  if (latest.session !== session) setLatest({ session, turn: 0 });
  const { turn } = latest;
  const goesOn = isOn && (isPlaying || turn < count - 1);
  useEffect(() => {
    if (!goesOn) return undefined;
    const timer = setTimeout(() => setLatest({ session, turn: turn + 1 }), TURN_MS);
    return () => clearTimeout(timer);
  }, [goesOn, session, turn]);
  return turn % count;
}

/** The runs' names as buttons, and the run that they choose. Without `isTabbed`, neither. */
export function useRunTabs(runs: readonly number[], isTabbed: boolean): { shown?: number; tabs?: ReactNode } {
  const labels = useRunLabels();
  const runStyle = useRunStyle();
  const hasSelection = usePlayground('selection') !== null;
  const selected = useSelectedRun();
  const canSelect = useOffersAllControls();
  const [choice, choose] = useState<number>();
  const chosen = runs.find((run) => run === (selected ?? choice));
  const turn = useTurn(
    runs.length,
    useHost().takesTurns === true && isTabbed && chosen === undefined && !hasSelection,
  );
  const controller = useController();
  const { store } = controller;
  useEffect(() => {
    if (!isTabbed) return undefined;
    store.setState({ hasRunTabs: true });
    return () => store.setState({ hasRunTabs: false });
  }, [store, isTabbed]);
  if (!isTabbed) return {};
  const shown = chosen ?? runs[turn];
  /** A tap shows a run, and a second one selects it. While a run is selected, the picture and the headline change together. */
  function tap(run: number): void {
    choose(run);
    if (selected !== undefined || (canSelect && run === shown)) toggleSelected(controller, run);
  }
  const tabs = (
    <div className="segments playground-run-tabs" role="group" aria-label="Design in the picture">
      {runs.map((run) => (
        <button
          key={run}
          type="button"
          style={runStyle(run)}
          aria-pressed={run === shown}
          onClick={() => tap(run)}
        >
          {labels[run]}
        </button>
      ))}
    </div>
  );
  return { shown, tabs };
}

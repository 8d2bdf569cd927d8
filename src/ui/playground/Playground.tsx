import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { PlaygroundController } from '../../store/playground/controller.ts';
import { presentingStore } from '../../store/share/presentation.ts';
import { Lazy } from '../shell/Lazy.tsx';
import { ActionsContext, ControllerContext, SessionContext } from './context.ts';
import { Workspace, type WorkspaceOptions } from './Workspace.tsx';
import './playground.css';
import './panels.css';
import './compare.css';

const MIN_WIDE_LAYOUT = 900;

const loadPresented = async () => (await import('../present/PresentedWorkspace.tsx')).PresentedWorkspace;

interface PlaygroundProps extends WorkspaceOptions {
  controller: PlaygroundController;
  /** False removes crashes, cuts, partitions and dropped messages. */
  actions?: boolean;
}

/** The whole Playground in a box that fills its parent. It does not read or write the URL. */
export function Playground({ controller, actions = true, ...options }: PlaygroundProps): ReactNode {
  const session = useStore(controller.store, (state) => state.session);
  const isBusy = useStore(controller.store, ({ draft, loading }) => draft !== null || loading);
  const box = useRef<HTMLDivElement>(null);
  const [isNarrow, setNarrow] = useState(innerWidth < MIN_WIDE_LAYOUT);
  const isSlide = useStore(presentingStore) && !isNarrow;
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([{ contentRect }]) =>
      setNarrow(contentRect.width < MIN_WIDE_LAYOUT),
    );
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={box} className={isNarrow ? 'playground playground-narrow' : 'playground'} aria-busy={isBusy}>
      <ControllerContext value={controller}>
        <SessionContext value={session}>
          <ActionsContext value={actions}>
            {session && isSlide && <Lazy load={loadPresented} props={options} />}
            {session && !isSlide && <Workspace {...options} isNarrow={isNarrow} />}
            {!session && isBusy && (
              <p className="playground-centre playground-hint">Starting the simulation…</p>
            )}
          </ActionsContext>
        </SessionContext>
      </ControllerContext>
    </div>
  );
}

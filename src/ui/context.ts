import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import type { Changing } from '../store/changing.ts';
import type { Controller } from '../store/controller.ts';
import type { Notices } from '../store/notices.ts';
import type { Page, PageStore } from '../store/page.ts';
import type { Playhead } from '../store/playhead.ts';
import type { Stage } from './stage.ts';

/** What every part of the page works with: its state, the deeds that change it, the clock of the runs, and what paints them. */
export interface Controls {
  store: PageStore;
  controller: Controller;
  changing: Changing;
  playhead: Playhead;
  notices: Notices;
  stage: Stage;
  /** `?wall` before the # is for the projector: the picture and its words, large, and nothing to press. */
  isWall: boolean;
  /** Opens the address in a file that the page has saved, once it is read. */
  open(address: Promise<string>): void;
}

export const ControlsContext = createContext<Controls | null>(null);

export function useControls(): Controls {
  const controls = useContext(ControlsContext);
  if (!controls) throw new Error('A part of the page stands outside of it.');
  return controls;
}

export const usePage = <T>(select: (page: Page) => T): T => useStore(useControls().store, select);

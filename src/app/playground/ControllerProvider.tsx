import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { findShownColourPlaces } from '../../document/colourPlaces.ts';
import { ColourPlacesContext } from '../views/drawing/useRunStyle.ts';
import { ControllerContext } from './context.ts';
import type { PlaygroundController } from './store/controller.ts';
import { isAnswerHidden } from './store/state.ts';

interface ControllerProviderProps {
  controller: PlaygroundController;
  children: ReactNode;
}

/** Gives its children a controller, and the order of colours in that controller's document. */
export function ControllerProvider({ controller, children }: ControllerProviderProps): ReactNode {
  const places = useStore(
    controller.store,
    useShallow((state) => findShownColourPlaces(state.catalog, state.document, isAnswerHidden(state))),
  );
  return (
    <ControllerContext value={controller}>
      <ColourPlacesContext value={places}>{children}</ColourPlacesContext>
    </ControllerContext>
  );
}

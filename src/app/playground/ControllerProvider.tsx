import { type ReactNode, useCallback } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { findShownColourPlaces } from '../../document/colourPlaces.ts';
import { ColourPlacesContext } from '../views/drawing/useRunStyle.ts';
import { SettingColumnsContext } from '../views/export/settingColumns.ts';
import { ControllerContext } from './context.ts';
import type { PlaygroundController } from './store/controller.ts';
import { isAnswerHidden } from './store/state.ts';

interface ControllerProviderProps {
  controller: PlaygroundController;
  hidesWinner?: boolean;
  children: ReactNode;
}

/** Gives its children a controller, and the colours and differing settings of that controller's runs. */
export function ControllerProvider({
  controller,
  hidesWinner,
  children,
}: ControllerProviderProps): ReactNode {
  const places = useStore(
    controller.store,
    useShallow((state) =>
      findShownColourPlaces(state.catalog, state.document, hidesWinner === true || isAnswerHidden(state)),
    ),
  );
  const listColumns = useCallback(
    async (varied: readonly string[]) => {
      const { listSettingColumns } = await import('../../document/differingSettings.ts');
      return listSettingColumns(controller.state.catalog, controller.state.document, varied);
    },
    [controller],
  );
  return (
    <ControllerContext value={controller}>
      <ColourPlacesContext value={places}>
        <SettingColumnsContext value={listColumns}>{children}</SettingColumnsContext>
      </ColourPlacesContext>
    </ControllerContext>
  );
}

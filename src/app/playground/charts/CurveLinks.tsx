import { type ReactNode, useEffect, useRef } from 'react';
import { asksForMap } from '../../../document/scalingChoices.ts';
import { useCommand } from '../../common/commands.ts';
import { takeFocus } from '../../common/hostPage.ts';
import { useController, usePlayground } from '../context.ts';
import { useHost } from '../host.ts';
import { WhyButton } from './WhyButton.tsx';
import { useOffersWhy } from './WhyPlace.tsx';

/** Whether the map has the curve's place. A curve that the reader draws keeps it. */
export function useShowsMap(): boolean {
  const { view } = usePlayground('document');
  return useHost().curve !== 'revealed' && asksForMap(view);
}

/** The button goes with its figure, so the one in the next figure takes the focus. */
let isFocusDue = false;

/** Swaps the curve for the map, and back. */
export function WhenButton({ showsMap }: { showsMap: boolean }): ReactNode {
  const controller = useController();
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isFocusDue) takeFocus(button.current);
    isFocusDue = false;
  });
  function swap(): void {
    isFocusDue = true;
    controller.setView({ when: !showsMap });
  }
  const help = 'Map where each design wins';
  useCommand(
    showsMap
      ? null
      : { label: 'When?', help, keywords: 'heat map, phase diagram, two parameters', run: swap },
  );
  return (
    <button ref={button} type="button" className="link when-button" onClick={swap}>
      {showsMap ? 'Curve' : 'When?'}
    </button>
  );
}

/** The two questions in the corner of the curve, or of its map. */
export function CurveLinks(): ReactNode {
  const showsMap = useShowsMap();
  return (
    useOffersWhy() && (
      <span className="curve-links">
        <WhyButton />
        <WhenButton showsMap={showsMap} />
      </span>
    )
  );
}

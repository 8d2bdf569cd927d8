import { afterEach, expect, it, vi } from 'vitest';
import { listenToClicker } from '../../../src/app/common/store/clicker.ts';

class FocusedElement {
  tag = 'body';

  closest(selector: string): this | null {
    return selector.split(', ').includes(this.tag) ? this : null;
  }
}

afterEach(() => vi.unstubAllGlobals());

it.each([
  { key: 'PageDown', tag: 'input', presses: ['next'] },
  { key: 'PageUp', presses: ['prev'] },
  { key: 'PageUp', tag: 'textarea', presses: [] },
  { key: 'PageUp', repeat: true, presses: [] },
  { key: 'PageUp', altKey: true, presses: [] },
  { key: 'PageUp', ctrlKey: true, presses: [] },
  { key: 'PageUp', metaKey: true, presses: [] },
  { key: 'PageUp', shiftKey: true, presses: [] },
  { key: 'ArrowRight', presses: [] },
  { key: 'ArrowRight', withArrows: true, presses: ['next'] },
  { key: 'ArrowRight', withArrows: true, tag: 'input', presses: [] },
])(
  'a clicker takes only the keys that nothing else needs: %j',
  ({ presses, withArrows, tag = 'body', ...keys }) => {
    const target = Object.assign(new FocusedElement(), { tag });
    const event = { ...keys, target, preventDefault: vi.fn(), stopPropagation: vi.fn() };
    vi.stubGlobal('Element', FocusedElement);
    vi.stubGlobal('addEventListener', (_type: string, listener: (event: object) => void) => listener(event));
    const pressed: string[] = [];
    listenToClicker((direction) => pressed.push(direction), { withArrows });
    expect(pressed).toEqual(presses);
    for (const consume of [event.preventDefault, event.stopPropagation])
      expect(consume).toHaveBeenCalledTimes(keys.repeat ? 1 : presses.length);
  },
);

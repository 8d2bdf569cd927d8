import { expect, it } from 'vitest';
import { createStopScale, SLIDER_POSITIONS } from '../../../src/app/common/store/sliderScale.ts';
import { findParameter } from '../../../src/document/parameters.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { buildsDesign } from '../../../src/content/schema/rows.ts';
import { catalog } from '../../helpers/demos.ts';

// A search of 4 hops already connects every survivor of `self-healing`, so further stops would be dead.
// A design has rows of buttons in place of a second slider.
const cards = examples.filter(
  ({ id, listing, document }) => listing.card && id !== 'self-healing' && !buildsDesign(document.display),
);

it.each(cards)(
  'half a track of the first slider beside the axis of $id passes three stops',
  ({ document }) => {
    const { scenario, view, display } = document;
    const axis = view.scaling?.against ?? 'agents';
    const path = view.controls!.find((one) => one !== axis && display?.sliderStops?.[one])!;
    const stops = display!.sliderStops![path];
    const value = Number(findParameter(catalog, scenario, path)?.value);
    const scale = createStopScale(stops, value);
    const from = scale.positionOf(value);
    const half = SLIDER_POSITIONS / 2;
    const reached = scale.valueAt(from < half ? from + half : from - half);
    expect(Math.abs(stops.indexOf(reached) - stops.indexOf(value))).toBeGreaterThanOrEqual(3);
  },
);

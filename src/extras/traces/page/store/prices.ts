import { createStore } from 'zustand/vanilla';
import { isObject } from '../../../../engine/contract/values.ts';
import { showNotice } from '../../../../app/common/store/notices.ts';
import { storedRecords } from '../../../../app/common/store/storedRecords.ts';
import { parseTypedNumber } from '../../../../app/common/store/typedNumber.ts';
import type { Price, Pricing } from '../../analysis/cost.ts';
import { listPrice } from '../../analysis/priceTable.ts';
import { asNumber } from '../../values.ts';

export interface Prices {
  byModel: Record<string, Partial<Price>>;
}

/** One record for each model, so that two tabs do not overwrite each other's prices. */
const records = storedRecords<Partial<Price>>('murmuration.price.', () => true);
/** A record of all models' prices, which is only read. A model's own record overrides it. */
const former = storedRecords<{ state: Prices }>('murmuration.prices', ({ state }) => isObject(state));

const readPrices = (): Prices => ({
  byModel: {
    ...former.store.getState().get('')?.state.byModel,
    ...Object.fromEntries(records.store.getState()),
  },
});

/** The prices that the user has entered, kept in this browser. */
export const priceStore = createStore(readPrices);
records.store.subscribe(() => priceStore.setState(readPrices()));

/** Prices entered for the requested model also apply to the version that answered. */
export const toPricing = ({ byModel }: Prices): Pricing => ({
  listPrice,
  userPrice: ({ model, requestedModel }) => ({
    ...byModel[Object.hasOwn(byModel, model) ? model : requestedModel],
  }),
});

/** An empty text returns to the list price. `current` holds the user's other prices for the model. */
export function setPrice(model: string, current: Partial<Price>, key: keyof Price, text: string): void {
  const price = asNumber(parseTypedNumber(text.replace('$', '')));
  if (price === null && text.trim() !== '')
    throw new RangeError(`Price: "${text}"; expected a number of at least 0.`);
  const { [key]: _previous, ...others } = current;
  if (!records.write(model, price === null ? others : { ...others, [key]: price }))
    showNotice({
      id: 'unsaved-price',
      text: 'This browser cannot save prices, so they last until the page closes.',
    });
}

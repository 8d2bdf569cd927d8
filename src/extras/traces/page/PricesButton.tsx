import { type ReactNode, useState } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { priceStore, setPrice, toPricing } from './store/prices.ts';
import { type Bill, type Charge, computeCost, type Price, type Pricing } from '../analysis/cost.ts';
import { PRICE_TABLE } from '../analysis/priceTable.ts';
import { DraftInput } from '../../../app/common/controls/DraftInput.tsx';
import { Dialog } from '../../../app/common/Dialog.tsx';

const COLUMNS: [keyof Price, string][] = [
  ['input', 'Input'],
  ['cacheRead', 'Cache read'],
  ['cacheWrite', 'Cache write'],
  ['output', 'Output'],
];

function PriceRow({ charge, pricing }: { charge: Charge; pricing: Pricing }): ReactNode {
  const { model } = charge;
  const own = pricing.userPrice(charge);
  const price = { ...pricing.listPrice({ ...charge, promptTokens: 0 }), ...own };
  return (
    <tr>
      <th scope="row">{model}</th>
      {COLUMNS.map(([key, label]) => (
        <td key={key}>
          <DraftInput
            name={`${label} price of ${model}`}
            className="input"
            text={String(price[key] ?? '')}
            placeholder={key.startsWith('cache') ? String(price.input ?? '?') : '?'}
            onCommit={(text) => setPrice(model, own, key, text)}
          />
        </td>
      ))}
    </tr>
  );
}

interface PricesDialogProps {
  charges: readonly Charge[];
  pricing: Pricing;
  onClose(): void;
}

/** A table with a row of editable prices for each model. */
function PricesDialog({ charges, pricing, onClose }: PricesDialogProps): ReactNode {
  const models = new Map(charges.map((charge) => [charge.model, charge]));
  return (
    <Dialog title="Prices" className="traces-dialog" onClose={onClose}>
      <p>
        US dollars per million tokens, for calls without a recorded cost. List prices are from{' '}
        {PRICE_TABLE.name} of {PRICE_TABLE.date}, for the provider and date of each call; some rise for long
        prompts or audio. Your changes are saved in this browser; clear a field to undo one.
      </p>
      <table className="table">
        <thead>
          <tr>
            <th scope="col">Model</th>
            {COLUMNS.map(([key, label]) => (
              <th key={key} scope="col">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {Array.from(models, ([model, charge]) => (
            <PriceRow key={model} charge={charge} pricing={pricing} />
          ))}
        </tbody>
      </table>
    </Dialog>
  );
}

/**
 * The words after "Cost" that say where it comes from, such as "at your prices". They open the prices for editing. A
 * bill has the dollars that a trace recorded, and charges: the tokens that still need a price.
 */
export function PricesButton({ bills }: { bills: readonly Bill[] }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const pricing = toPricing(useStore(priceStore));
  const charges = bills.flatMap((bill) => bill.charges);
  const isRecorded = bills.some(({ recordedDollars }) => recordedDollars !== null);
  if (charges.length === 0) return isRecorded && 'as recorded';
  const { sources, unpricedModels } = computeCost({ recordedDollars: null, charges }, pricing);
  const priced = sources.includes('user') ? 'your prices' : `list prices of ${PRICE_TABLE.date}`;
  const lacksPrice = unpricedModels.length > 0;
  const preposition = isRecorded ? 'as recorded, or at ' : 'at ';
  const dialog = isOpen && (
    <PricesDialog charges={charges} pricing={pricing} onClose={() => setOpen(false)} />
  );
  return (
    <>
      {lacksPrice ? 'needs ' : preposition}
      <button type="button" className="link" title="Edit prices" onClick={() => setOpen(true)}>
        {lacksPrice ? 'a price' : priced}
      </button>
      {createPortal(dialog, document.body)}
    </>
  );
}

/** The display names of the services, which the `serviceNames` parameter lists with commas between them. */

interface Values {
  services: number;
  serviceNames: string;
}

/** Services beyond this many reuse the colours of the first ones. */
export const SERVICE_COLOURS = 8;

export const DEFAULT_SERVICE_NAMES =
  'Orders, Inventory, Payments, Shipping, Accounts, Search, Reviews, Email';

export const serviceName = ({ serviceNames }: Pick<Values, 'serviceNames'>, service: number): string =>
  serviceNames.split(',').at(service)?.trim() || `Service ${service + 1}`;

/** One legend entry per colour, named after the first service that has it. */
export const serviceLegend = (values: Values): string[] =>
  Array.from({ length: Math.min(values.services, SERVICE_COLOURS) }, (_, service) => {
    const name = serviceName(values, service);
    const isColourShared = service + SERVICE_COLOURS < values.services;
    return isColourShared ? `${name} and others` : name;
  });

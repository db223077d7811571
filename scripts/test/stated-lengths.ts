/**
 * Runs before every file, and makes generators reach the lengths that they state.
 *
 * To fast-check, `maxLength` only bounds what is valid. What it draws has at most twice `minLength` and ten more, so a
 * schedule of "up to 120 steps" had five on average, too few to fill a cache.
 */
import * as fc from 'fast-check';

fc.configureGlobal({ ...fc.readConfigureGlobal(), defaultSizeToMaxWhenMaxSpecified: true });

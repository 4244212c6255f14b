# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The option that passes AWS prices to a module or filter."""

from __future__ import annotations


class ModuleDocFragment:
    """The option shared by all plugins that compute costs."""

    DOCUMENTATION = r"""
options:
  prices:
    description:
      - Prices for the region, as returned by M(lambdafs.cluster._aws_prices_info). Missing prices are taken from the
        collection's built-in price list.
    type: dict
    default: {}
"""

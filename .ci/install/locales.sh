# shellcheck shell=bash
[ -f /usr/share/i18n/locales/fr_FR ] || add locales

"""The lab: an AWS emulator on one machine. Only lab/, inventory/lab/, molecule/ and tests/ use it."""

"""Search a fedcat catalogue, download and verify its datasets, and publish your own.

    catalogue = fedcat.connect("https://data.example.org")
    catalogue.search("rice yield Kenya")
    frame = catalogue.dataset("nbs/rice-yield-2024").to_pandas()

    fedcat.publisher("https://edit.example.org/hosted/ports").publish("prices.xlsx", source="prices")
"""
from ._catalogue import Catalogue, Hit, Results, connect
from ._dataset import Dataset
from ._errors import (AccessError, DownloadError, Error, NotFoundError, PublishError, VerificationError,
                      VerificationWarning)
from ._files import File
from ._folder import Folder, verify
from ._now import Comparison
from ._publisher import Publisher, Report, publisher
from ._receipt import Receipt, verify_receipt

__all__ = ["AccessError", "Catalogue", "Comparison", "Dataset", "DownloadError", "Error", "File", "Folder", "Hit",
           "NotFoundError", "PublishError", "Publisher", "Receipt", "Report", "Results", "VerificationError",
           "VerificationWarning", "connect", "publisher", "verify", "verify_receipt"]
